/**
 * Single Socket Channel, the receiver's side: takes each peer's stream in order, and counts its
 * messages.
 *
 * Only the newest connection of a peer is used; it closes the previous one. Duplicate messages are
 * dropped. A gap closes the connection, and the sender resumes from the last message that arrived.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Cancel } from '../../../src/core/time.ts';
import type { Env } from '../../sdk/env.ts';
import type { Connection, ConnectionEvents, Frame } from '../../sdk/network.ts';
import type { Hello, AckFrame, Resume, ToReceiver } from './frames.ts';

export type Deliver<Message> = (from: NodeId, message: Message) => void;

export interface ChannelReceiver {
  /** Takes over a connection that began with `hello`. */
  admit(connection: Connection, hello: Frame): ConnectionEvents;
}

export interface ReceiverLimits {
  /** An acknowledgement is sent after this many messages … */
  readonly acknowledgeEvery: number;
  /** … or after this time, whichever comes first. */
  readonly acknowledgeAfterMs: number;
}

export function channelReceiver<Message>(
  env: Pick<Env, 'after'>,
  limits: ReceiverLimits,
  deliver: Deliver<Message>,
): ChannelReceiver {
  const peers = new Map<NodeId, Inbox<Message>>();
  return {
    admit(connection, first) {
      const { from, stream } = first as Hello;
      const inbox = peers.get(from) ?? new Inbox<Message>(env, limits, (m) => deliver(from, m));
      peers.set(from, inbox);
      return inbox.attach(connection, stream);
    },
  };
}

/** The receiving state for one peer. It outlives that peer's connections. */
class Inbox<Message> {
  readonly #env: Pick<Env, 'after'>;
  readonly #limits: ReceiverLimits;
  readonly #deliver: (message: Message) => void;
  /** The id of the peer's stream. A new id restarts the count. */
  #stream = '';
  /** How many messages of the stream have arrived, and how many of them were acknowledged. */
  #received = 0;
  #acknowledged = 0;
  #connection: Connection | undefined;
  #cancelAcknowledge: Cancel | undefined;

  constructor(
    env: Pick<Env, 'after'>,
    limits: ReceiverLimits,
    deliver: (message: Message) => void,
  ) {
    this.#env = env;
    this.#limits = limits;
    this.#deliver = deliver;
  }

  /** Switches to a new connection, and sends the count from which the sender has to resume. */
  attach(connection: Connection, stream: string): ConnectionEvents {
    this.#connection?.close();
    this.#connection = connection;
    if (stream !== this.#stream) this.#received = 0;
    this.#stream = stream;
    this.#acknowledge('resume');
    return {
      frame: (frame) => {
        if (this.#connection === connection) this.#receive(frame as ToReceiver<Message>);
      },
      closed: () => {
        if (this.#connection === connection) this.#connection = undefined;
      },
    };
  }

  #receive(frame: ToReceiver<Message>): void {
    if (frame.kind === 'datagram') this.#deliver(frame.message);
    else if (frame.kind === 'streamed') this.#receiveStreamed(frame.number, frame.message);
  }

  #receiveStreamed(number: number, message: Message): void {
    if (number <= this.#received) return;
    if (number > this.#received + 1) {
      this.#connection?.close();
      this.#connection = undefined;
      return;
    }
    this.#received = number;
    this.#acknowledgeSoon();
    this.#deliver(message);
  }

  #acknowledgeSoon(): void {
    if (this.#received - this.#acknowledged >= this.#limits.acknowledgeEvery)
      this.#acknowledge('received');
    else
      this.#cancelAcknowledge ??= this.#env.after(this.#limits.acknowledgeAfterMs, () =>
        this.#acknowledge('received'),
      );
  }

  #acknowledge(kind: 'resume' | 'received'): void {
    this.#cancelAcknowledge?.();
    this.#cancelAcknowledge = undefined;
    this.#acknowledged = this.#received;
    const frame: Resume | AckFrame = { kind, received: this.#received };
    this.#connection?.send(frame);
  }
}
