/** One connection through the relay, with the faults that act on single connections. */
import type { Socket } from 'node:net';
import { clientsHost, type HostId, type HostPair, type Link } from '../../core/model/ids.ts';
import type { HalfOpenMode } from '../../core/seams/connections.ts';
import { trueTimeNow } from '../../core/time.ts';
import type { UnreadLink } from '../../core/wire/exchange.ts';
import { releaseAfterHeld, ScheduledChannel } from '../scheduler/channel.ts';
import type { RelayScheduler } from '../scheduler/relay-scheduler.ts';
import { resetSocket } from '../links/reset-socket.ts';
import type { Activity } from '../wire/activity.ts';
import type { OpenExchange, Policy } from '../wire/policy.ts';
import { type Chunk, Tap } from '../wire/tap.ts';
import type { ExchangeBacklog } from './backlog.ts';
import type { LateMessages } from './late-messages.ts';

/** What the connections of a relay share. */
export interface RelayState {
  readonly policies: readonly Policy[];
  readonly backlog: ExchangeBacklog;
  readonly activity: Activity;
  readonly scheduler: RelayScheduler;
  reads: boolean;
  readonly late: LateMessages;
  /** The hosts that have vanished. */
  readonly gone: Set<HostId>;
  readonly open: Set<RelayedConnection>;
  accepted: number;
  messages: number;
}

export class RelayedConnection {
  readonly #link: Link;
  readonly #sender: Socket;
  readonly #receiver: Socket;
  readonly #state: RelayState;
  readonly #tap: Tap;
  /** Empty as long as the connection may be a probe. */
  readonly #policies: Policy[] = [];
  /** Reported with the next traffic that is recorded. */
  #unread: UnreadLink | undefined;
  #isProbe = true;
  readonly #number: number;
  /** Absent for probes and clients. */
  #channel: ScheduledChannel | undefined;
  /** Present once the host at one end has vanished. */
  #halfOpen: { readonly survivor: Socket; readonly lost: HostId; mode: HalfOpenMode } | undefined;

  /** `ask` is what a probe sends, once or several times, and nothing else. */
  constructor(link: Link, sender: Socket, receiver: Socket, ask: Uint8Array, state: RelayState) {
    this.#link = link;
    this.#sender = sender;
    this.#receiver = receiver;
    this.#state = state;
    this.#number = ++state.accepted;
    const tap = (this.#tap = this.#openTap());
    const forward = this.#lane(sender, receiver, link);
    const backward = this.#lane(receiver, sender, { from: link.to, to: link.from });
    let sentBytes = 0;
    let wasAnswered = false;
    sender.on('data', (bytes: Buffer) => {
      if (this.#isProbe && bytes.some((byte, i) => byte !== ask[(sentBytes + i) % ask.length])) {
        this.#isProbe = false;
        tap.observer = state.activity;
        this.#policies.push(...state.policies);
        if (link.from !== clientsHost && !receiver.destroyed) this.#joinGate();
      }
      sentBytes += bytes.length;
      if (!this.#swallows(sender) && !tap.isBroken) this.#fromSender(bytes, forward.pass);
    });
    receiver.on('data', (bytes: Buffer) => {
      wasAnswered = true;
      if (!this.#swallows(receiver)) this.#fromReceiver(bytes, backward.pass);
    });
    const senderEnded = (act: () => void) => () =>
      this.#hidesEnd(sender) || releaseAfterHeld(this.#channel?.requests, () => forward.next(act));
    const receiverEnded = (act: () => void) => () => {
      // A host that is gone does not refuse new connections either.
      if (!wasAnswered && state.gone.has(link.to)) this.abandon(link.to, 'reset');
      // A sender that hangs does not learn that the receiver has gone.
      if (!this.#hidesEnd(receiver) && !tap.isBroken)
        releaseAfterHeld(this.#channel?.replies, () => backward.next(act));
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
    for (const event of ['end', 'close']) receiver.on(event, () => tap.close());
    state.open.add(this);
    for (const socket of [sender, receiver])
      socket.on('close', () => sender.destroyed && receiver.destroyed && state.open.delete(this));
  }

  /** Undefined for a probe, and once either end has gone. */
  get liveTap(): Tap | undefined {
    const isOpen = this.#sender.readable && this.#receiver.readable && !this.#halfOpen;
    return isOpen && !this.#isProbe ? this.#tap : undefined;
  }

  /** Reads what the receiver sent, and the sender got, before this object took over. */
  readGreeting(bytes: Buffer): void {
    if (bytes.length > 0) this.#tap.fromReceiver(bytes);
  }

  recordOpen(): void {
    for (const request of this.#tap.open) this.#record(request);
  }

  /** Whether this made it half open. */
  abandon(host: HostId, mode: HalfOpenMode): boolean {
    const { from, to } = this.#link;
    if ((host !== from && host !== to) || host === this.#halfOpen?.lost) return false;
    if (this.#halfOpen !== undefined) return this.#reset();
    this.#halfOpen = { survivor: host === to ? this.#sender : this.#receiver, lost: host, mode };
    return true;
  }

  /** Whether it stays half open. */
  reappear(): boolean {
    return this.#halfOpen !== undefined && (this.#halfOpen.mode !== 'reset' || this.#reset());
  }

  #joinGate(): void {
    const { scheduler: gate } = this.#state;
    const channel = (this.#channel = new ScheduledChannel(this.#tap, () => this.#cut()));
    gate.channels.set(this.#number, channel);
    this.#receiver.on('close', () => {
      gate.channels.delete(this.#number);
      this.#channel = undefined;
      gate.execution?.closed(channel);
    });
  }

  #fromSender(bytes: Buffer, pass: (bytes: Uint8Array, chunk: Chunk) => void): void {
    const chunk = this.#tap.fromSender(bytes);
    const execution = this.#state.scheduler.execution;
    if (execution && this.#channel)
      execution.forward(this.#channel, chunk, () => pass(bytes, chunk));
    else pass(bytes, chunk);
  }

  #fromReceiver(bytes: Buffer, pass: (bytes: Uint8Array) => void): void {
    const execution = this.#channel && this.#state.scheduler.execution;
    const awaited = execution?.trackedOf(this.#tap.open);
    if (!this.#tap.fromReceiver(bytes)) return;
    const reply = this.#tap.editedReply ?? bytes;
    if (execution) execution.backward(this.#channel!, awaited!, () => pass(reply));
    else pass(reply);
  }

  #cut(): void {
    resetSocket(this.#sender);
    // A reset could overtake the end of the request.
    this.#receiver.end().resume();
  }

  #openTap(): Tap {
    return new Tap({
      link: this.#link,
      connection: this.#number,
      protocol: this.#state.reads ? undefined : 'none',
      policies: this.#policies,
      nowNs: trueTimeNow,
      reset: () => this.#cut(),
      identifiesCalls: () => this.#state.scheduler.execution !== undefined,
      ended: (request) => {
        this.#record(request);
        if (this.#channel) this.#state.scheduler.ended(this.#channel, request);
      },
      unread: (link) => (this.#unread = link),
    });
  }

  #record({ exchange }: OpenExchange): void {
    if (!this.#isProbe) this.#state.backlog.add(exchange);
  }

  /** Whether data from this socket is lost. TCP would send it again until it gets a reset. */
  #swallows(from: Socket): boolean {
    const halfOpen = this.#halfOpen;
    if (halfOpen?.survivor === from && halfOpen.mode !== 'silent') {
      halfOpen.mode = 'reset';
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

  /** One direction. Whatever follows late or held data waits behind it, also the end. */
  #lane(from: Socket, to: Socket, pair: HostPair) {
    let behind: (() => void)[] | undefined;
    const next = (act: () => void): void => void (behind ? behind.push(act) : act());
    const write = (bytes: Uint8Array): void => {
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
    const pass = (bytes: Uint8Array, chunk?: Chunk): void => {
      const state = this.#state;
      if (!this.#isProbe && this.#link.from !== clientsHost) state.messages += 1;
      if (this.#unread && !this.#isProbe && state.backlog.isRecording) {
        state.backlog.addUnread(this.#unread);
        this.#unread = undefined;
      }
      const mayBeLate = state.late.isActive && !this.#isProbe && behind === undefined;
      const lateMs = mayBeLate ? state.late.delayMsOf(pair, performance.now()) : 0;
      const delayMs = Math.max(lateMs, chunk?.holdMs ?? 0);
      if (delayMs > 0 && behind === undefined) {
        behind = [];
        from.pause();
        setTimeout(release, delayMs).unref();
      }
      next(() => {
        if (chunk !== undefined && !this.#tap.deliver(chunk, chunk.holdMs)) return;
        if (chunk?.edited?.length !== 0) write(chunk?.edited ?? bytes);
        if (chunk?.response) to.end().emit('data', chunk.response);
      });
    };
    return { next, pass };
  }
}
