/**
 * Single Socket Channel, the sender's side: one connection to one peer, on which messages arrive in
 * order.
 *
 * TCP keeps order only within a connection. Resending all unacknowledged messages on the next
 * connection would be wrong:
 *   1 2 3 are sent, the connection breaks after 2 arrived; sending 1 2 3 again delivers 1 and 2
 *     twice.
 * So the sender first asks how many messages the receiver has, and continues from there. It keeps
 * unacknowledged messages up to a limit and then refuses more. A receiver that has restarted does
 * not know the stream: the sender begins a new one and reports the old one as `lost`. A connection
 * on which no acknowledgement arrives for too long is closed, because a link that drops every
 * packet never reports an error.
 *
 * Messages that are useless when late, such as heartbeats and votes, are sent as datagrams outside
 * the stream.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Cancel } from '../../../src/core/time.ts';
import type { Env } from '../../sdk/env.ts';
import type { Connection, Frame } from '../../sdk/network.ts';
import { backoff, type Backoff, type BackoffLimits } from './backoff.ts';
import type { DatagramFrame, Hello, Streamed, ToSender } from './frames.ts';
import { outbox, type Outbox } from './outbox.ts';

export interface PeerChannel<Message> {
  /**
   * Delivers the message once and in order, unless the stream is lost; false if the channel is
   * full.
   */
  stream(message: Message): boolean;
  /**
   * Sends the message if the connection is open; otherwise drops it and returns false. It may get
   * lost.
   */
  datagram(message: Message): boolean;
}

export interface ChannelLimits {
  readonly unacknowledgedMax: number;
  /** The connection is closed when an expected reply has not come for this long. */
  readonly silenceMsMax: number;
  readonly backoff: BackoffLimits;
}

export interface ChannelEvents {
  /**
   * A connection was opened, the first one or a later one. Datagrams on an earlier one may be lost.
   */
  opened(): void;
  /** The receiver no longer knows the stream: streamed messages may be lost. */
  lost(): void;
}

export type MakeChannel = typeof singleSocketChannel;

/**
 * Opens a channel to the peer; it reconnects until the node exits. `incarnation` is the number of
 * this start of the node, which keeps the ids of streams unique across restarts.
 */
export function singleSocketChannel<Message>(
  env: Env,
  to: NodeId,
  incarnation: number,
  limits: ChannelLimits,
  events: ChannelEvents,
): PeerChannel<Message> {
  return new Sender<Message>(env, to, incarnation, limits, events);
}

class Sender<Message> implements PeerChannel<Message> {
  readonly #env: Env;
  readonly #to: NodeId;
  readonly #incarnation: number;
  readonly #limits: ChannelLimits;
  readonly #events: ChannelEvents;
  readonly #backoff: Backoff;
  /** The number of the current stream, which is part of its id. */
  #streamNumber = 0;
  #outbox!: Outbox<Message>;
  #connection: Connection | undefined;
  /** The receiver has sent its message count, so messages can be sent. */
  #resumed = false;
  #cancelTimeout: Cancel = () => {};

  constructor(
    env: Env,
    to: NodeId,
    incarnation: number,
    limits: ChannelLimits,
    events: ChannelEvents,
  ) {
    this.#env = env;
    this.#to = to;
    this.#incarnation = incarnation;
    this.#limits = limits;
    this.#events = events;
    this.#backoff = backoff(env.random.fork(`backoff-${to}`), limits.backoff);
    this.#beginStream();
    this.#dial();
  }

  stream(message: Message): boolean {
    const number = this.#outbox.push(message);
    if (number === undefined) return false;
    if (this.#resumed) this.#send({ kind: 'streamed', number, message });
    return true;
  }

  datagram(message: Message): boolean {
    return this.#resumed && this.#send({ kind: 'datagram', message });
  }

  #send(frame: Streamed<Message> | DatagramFrame<Message> | Hello): boolean {
    const sent = this.#connection?.send(frame) ?? false;
    // The only unacknowledged message starts the wait for an acknowledgement.
    if (sent && frame.kind === 'streamed' && this.#outbox.size() === 1) this.#restartTimeout();
    return sent;
  }

  #beginStream(): void {
    this.#streamNumber++;
    this.#outbox = outbox(this.#limits.unacknowledgedMax);
  }

  #dial(): void {
    const dialled = this.#env.network.connect(this.#to, {
      opened: () => {},
      // Events of a connection that was replaced are ignored.
      frame: (frame) => this.#connection === dialled && this.#receive(frame),
      closed: () => this.#connection === dialled && this.#redial(),
    });
    this.#connection = dialled;
    this.#restartTimeout();
  }

  /** Handles the peer's frames: `welcome`, then `resume` in reply to `hello`, then `received`. */
  #receive(frame: Frame): void {
    if (frame.kind === 'welcome') {
      const stream = `${this.#env.node}.${this.#incarnation}.${this.#streamNumber}`;
      this.#send({ kind: 'hello', from: this.#env.node, stream });
      return;
    }
    const message = frame as ToSender;
    if (message.kind === 'resume') this.#resume(message.received);
    else if (message.kind === 'received' && !this.#outbox.acknowledge(message.received))
      this.#redial();
    this.#restartTimeout();
  }

  /** Continues the stream after the `received` messages, or begins a new one if it cannot. */
  #resume(received: number): void {
    if (!this.#outbox.acknowledge(received)) {
      this.#beginStream();
      this.#redial();
      this.#events.lost();
      return;
    }
    this.#backoff.reset();
    this.#resumed = true;
    for (const each of this.#outbox.unacknowledged()) this.#send({ kind: 'streamed', ...each });
    this.#events.opened();
  }

  /** Closes the connection, if there is one, and reconnects after the backoff. */
  #redial(): void {
    this.#cancelTimeout();
    this.#connection?.close();
    this.#connection = undefined;
    this.#resumed = false;
    this.#env.after(this.#backoff.next(), () => this.#dial());
  }

  /** Restarts the timeout, if a reply is expected. */
  #restartTimeout(): void {
    this.#cancelTimeout();
    if (this.#connection === undefined || (this.#resumed && this.#outbox.size() === 0)) return;
    this.#cancelTimeout = this.#env.after(this.#limits.silenceMsMax, () => this.#redial());
  }
}
