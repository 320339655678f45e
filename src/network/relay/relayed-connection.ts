/** One connection through the relay, with the faults that act on single connections. */
import type { Socket } from 'node:net';
import { clientsHost, type HostId, type HostPair, type Link } from '../../core/model/ids.ts';
import { resetSocket } from '../links/reset-socket.ts';
import type { ReplyDropper } from './dropper.ts';
import type { LateMessages } from './late-messages.ts';

/** What the connections of a relay share. */
export interface RelayState {
  readonly dropper: ReplyDropper;
  readonly late: LateMessages;
  /** The hosts that have vanished. */
  readonly gone: Set<HostId>;
  readonly open: Set<RelayedConnection>;
  messages: number;
}

export class RelayedConnection {
  readonly #link: Link;
  readonly #sender: Socket;
  readonly #receiver: Socket;
  readonly #state: RelayState;
  #isProbe = true;
  /** Present once the host at one end has vanished. */
  #halfOpen: { readonly survivor: Socket; readonly lost: HostId; stays: boolean } | undefined;

  /** `ask` is what a probe sends, once or several times, and nothing else. */
  constructor(link: Link, sender: Socket, receiver: Socket, ask: Uint8Array, state: RelayState) {
    [this.#link, this.#sender, this.#receiver, this.#state] = [link, sender, receiver, state];
    const reset = (): void => {
      resetSocket(sender);
      // A reset could overtake the end of the request.
      receiver.end().resume();
    };
    const conversation = state.dropper.follow(link, reset, () => this.#isProbe);
    const forward = this.#lane(sender, receiver, link);
    const backward = this.#lane(receiver, sender, { from: link.to, to: link.from });
    let [sentBytes, wasAnswered] = [0, false];
    sender.on('data', (bytes: Buffer) => {
      this.#isProbe &&= bytes.every((byte, i) => byte === ask[(sentBytes + i) % ask.length]);
      sentBytes += bytes.length;
      if (!this.#swallows(sender) && conversation.sent(bytes)) forward.pass(bytes);
    });
    receiver.on('data', (bytes: Buffer) => {
      wasAnswered = true;
      if (!this.#swallows(receiver) && conversation.answered()) backward.pass(bytes);
    });
    const senderEnded = (act: () => void) => () => this.#hidesEnd(sender) || forward.next(act);
    const receiverEnded = (act: () => void) => () => {
      // A host that is gone does not refuse new connections either.
      if (!wasAnswered && state.gone.has(link.to)) this.abandon(link.to, false);
      // A sender that hangs does not learn that the receiver has gone.
      if (!this.#hidesEnd(receiver) && !conversation.isBroken) backward.next(act);
    };
    sender.on(
      'end',
      senderEnded(() => receiver.end()),
    );
    sender.on(
      'error',
      senderEnded(() => resetSocket(receiver)),
    );
    receiver.on(
      'end',
      receiverEnded(() => sender.end()),
    );
    receiver.on(
      'error',
      receiverEnded(() => resetSocket(sender)),
    );
    state.open.add(this);
    for (const socket of [sender, receiver])
      socket.on('close', () => sender.destroyed && receiver.destroyed && state.open.delete(this));
  }

  /** Whether this made it half open. */
  abandon(host: HostId, stays: boolean): boolean {
    const { from, to } = this.#link;
    if ((host !== from && host !== to) || host === this.#halfOpen?.lost) return false;
    if (this.#halfOpen !== undefined) return this.#reset();
    this.#halfOpen = { survivor: host === to ? this.#sender : this.#receiver, lost: host, stays };
    return true;
  }

  /** Whether it stays half open. */
  reappear(): boolean {
    return this.#halfOpen !== undefined && (this.#halfOpen.stays || this.#reset());
  }

  /** Whether data from this socket is lost. TCP would send it again until it gets a reset. */
  #swallows(from: Socket): boolean {
    const halfOpen = this.#halfOpen;
    if (halfOpen?.survivor === from) {
      halfOpen.stays = false;
      if (!this.#state.gone.has(halfOpen.lost)) this.#reset();
    }
    return halfOpen !== undefined;
  }

  #hidesEnd(of: Socket): boolean {
    if (this.#halfOpen?.survivor === of) this.#reset();
    return this.#halfOpen !== undefined;
  }

  #reset(): false {
    for (const socket of [this.#sender, this.#receiver]) resetSocket(socket);
    this.#state.open.delete(this);
    return false;
  }

  /** One direction. Whatever follows a late message waits behind it, also the end. */
  #lane(from: Socket, to: Socket, pair: HostPair) {
    let behind: (() => void)[] | undefined;
    const next = (act: () => void): void => void (behind ? behind.push(act) : act());
    const write = (bytes: Buffer): void => {
      if (to.write(bytes) || to.destroyed) return;
      from.pause();
      to.once('drain', () => from.resume());
    };
    const release = (): void => {
      const waiting = behind!;
      behind = undefined;
      from.resume();
      for (const act of waiting) act();
    };
    const pass = (bytes: Buffer): void => {
      const state = this.#state;
      if (!this.#isProbe && this.#link.from !== clientsHost) state.messages += 1;
      const mayBeLate = state.late.isActive && !this.#isProbe && behind === undefined;
      const delayMs = mayBeLate ? state.late.delayMsOf(pair, performance.now()) : 0;
      if (delayMs > 0) {
        behind = [];
        from.pause();
        setTimeout(release, delayMs).unref();
      }
      next(() => write(bytes));
    };
    return { next, pass };
  }
}
