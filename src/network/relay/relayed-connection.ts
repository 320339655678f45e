/**
 * Forwards one connection through the relay, between its sender (the side that connected) and its
 * receiver.
 *
 * Data passes the tap, which reads it and may inject an error or lose a reply, then the scheduler
 * of an exploration, and then its direction's lane, which may delay it. If the host at one end
 * vanishes, the connection becomes half open: data is dropped, and the other end sees no close.
 * dsp's probes, the connections with which it tests a link, are exempt from the tap's faults, the
 * scheduler and the delays.
 *
 * Data that nothing could hold, change or drop is forwarded first, and passes the tap later
 * (`deferred-reads.ts`).
 */
import type { Socket } from 'node:net';
import { clientsHost, type HostId, type HostPair, type Link } from '../../core/model/ids.ts';
import type { HalfOpenMode } from '../../core/seams/connections.ts';
import { trueTimeNow } from '../../core/time.ts';
import type { ProtocolName, UnreadLink } from '../../core/model/exchange.ts';
import { releaseAfterHeld, ScheduledChannel } from '../../wire/scheduler/channel.ts';
import type { RelayScheduler } from '../../wire/scheduler/relay-scheduler.ts';
import { resetSocket } from '../links/reset-socket.ts';
import type { Activity } from '../../wire/taps/activity.ts';
import type { OpenExchange, Policy } from '../../wire/taps/policy.ts';
import { type Chunk, Tap } from '../../wire/taps/tap.ts';
import type { ExchangeBacklog } from './backlog.ts';
import { callDeliveryOn } from './call-delivery.ts';
import type { DeferredRead, DeferredReads } from './deferred-reads.ts';
import type { LateMessages } from './late-messages.ts';
import type { RationedHolds } from './rationed-holds.ts';
import type { ReplicationStalls } from './replication-stalls.ts';

/** What the connections of a relay share. */
export interface RelayState {
  readonly policies: readonly Policy[];
  readonly holds: RationedHolds;
  readonly deferred: DeferredReads;
  /** Whether a fault or an exploration may act on any chunk. Holds and errors are asked apart. */
  readonly mustReadOnArrival: () => boolean;
  readonly backlog: ExchangeBacklog;
  readonly activity: Activity;
  readonly scheduler: RelayScheduler;
  /** Whether new connections have their protocol read. */
  reads: boolean;
  readonly late: LateMessages;
  readonly replication: ReplicationStalls;
  /** Of the latest stall. A server closes a connection that has been idle for too long. */
  wasStalledDataLost?: boolean;
  /** The hosts that have vanished. */
  readonly gone: Set<HostId>;
  readonly open: Set<RelayedConnection>;
  /** The number of connections so far. */
  accepted: number;
  /** The number of chunks that nodes have sent to each other. */
  messages: number;
}

/** One direction of a connection. */
interface Lane {
  /** Writes data, possibly after a delay. */
  readonly pass: (bytes: Uint8Array, chunk?: Chunk) => void;
  /** Writes data at once. The lane must not be blocked. */
  readonly write: (bytes: Uint8Array) => void;
  /** Runs an action in order with the data, so that not even a close overtakes a delayed chunk. */
  readonly next: (act: () => void) => void;
  /** Like `next`, for a close, which must not directly follow a request that was stalled. */
  readonly end: (act: () => void) => void;
  readonly isBlocked: () => boolean;
}

/** A server may drop a request whose connection closes at the moment when it arrives. */
const stalledCloseMs = 500;

export class RelayedConnection {
  readonly #link: Link;
  readonly #sender: Socket;
  readonly #receiver: Socket;
  readonly #state: RelayState;
  readonly #tap: Tap;
  /** The tap's policies. The list is empty as long as the connection may be a probe. */
  readonly #policies: Policy[] = [];
  /** Why the tap cannot read the connection. It is reported with the next recorded traffic. */
  #unread: UnreadLink | undefined;
  /** True until the sender sends something that a probe would not. */
  #isProbe = true;
  readonly #number: number;
  /** The scheduler's view of the connection. Absent for probes and clients. */
  #channel: ScheduledChannel | undefined;
  /** Present once the host at one end has vanished. */
  #halfOpen: { readonly survivor: Socket; readonly lost: HostId; mode: HalfOpenMode } | undefined;
  /** While set, the tap takes this for the current time. */
  #chunkTimeNs: number | undefined;

  /** A probe sends the bytes of `probe`, once or several times, and nothing else. */
  constructor(
    link: Link,
    sender: Socket,
    receiver: Socket,
    probe: Uint8Array,
    state: RelayState,
    protocol?: ProtocolName,
  ) {
    this.#link = link;
    this.#sender = sender;
    this.#receiver = receiver;
    this.#state = state;
    this.#number = ++state.accepted;
    const tap = (this.#tap = this.#openTap(protocol));
    const forward = this.#lane(sender, receiver, link);
    const backward = this.#lane(receiver, sender, { from: link.to, to: link.from });
    let sentBytes = 0;
    let hasReceiverSent = false;
    sender.on('data', (bytes: Buffer) => {
      // The first byte that differs from a probe's shows real traffic, so faults apply from then
      // on. dsp sends no probe during an exploration's execution, but a service may send its bytes.
      if (
        this.#isProbe &&
        (state.scheduler.isExecuting ||
          bytes.some((byte, i) => byte !== probe[(sentBytes + i) % probe.length]))
      ) {
        this.#isProbe = false;
        tap.observer = state.activity;
        this.#policies.push(...state.policies);
        if (link.from !== clientsHost && !receiver.destroyed) this.#joinScheduler();
      }
      sentBytes += bytes.length;
      if (!this.#dropsDataFrom(sender) && !tap.isBroken) this.#fromSender(bytes, forward);
    });
    receiver.on('data', (bytes: Buffer) => {
      hasReceiverSent = true;
      if (!this.#dropsDataFrom(receiver)) this.#fromReceiver(bytes, backward);
    });
    // These wrap the action that passes on a close or a reset, so that it waits behind held data.
    const senderEnded = (act: () => void) => () =>
      this.#hidesEnd(sender) || releaseAfterHeld(this.#channel?.outbound, () => forward.end(act));
    const receiverEnded = (act: () => void) => () => {
      // A vanished host must not refuse a new connection either, so the refusal is hidden.
      if (!hasReceiverSent && state.gone.has(link.to)) this.abandon(link.to, 'reset');
      // After a lost reply the sender must keep waiting, so it does not get the receiver's end.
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
    for (const event of ['end', 'close'])
      receiver.on(event, () => {
        state.deferred.flush();
        tap.close();
      });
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

  /** Records the requests that have no result yet. */
  recordOpen(): void {
    for (const request of this.#tap.open) this.#record(request);
  }

  /** Makes the connection half open if `host` is at one end. Returns whether it did. */
  abandon(host: HostId, mode: HalfOpenMode): boolean {
    const { from, to } = this.#link;
    if ((host !== from && host !== to) || host === this.#halfOpen?.lost) return false;
    // If the other end has already vanished, nothing is left of the connection.
    if (this.#halfOpen !== undefined) return this.#reset();
    this.#halfOpen = { survivor: host === to ? this.#sender : this.#receiver, lost: host, mode };
    return true;
  }

  /** Called when the vanished hosts return. Returns whether the connection stays half open. */
  reappear(): boolean {
    return this.#halfOpen !== undefined && (this.#halfOpen.mode !== 'reset' || this.#reset());
  }

  #joinScheduler(): void {
    const { scheduler } = this.#state;
    const delivery = callDeliveryOn(this.#sender, this.#receiver);
    this.#channel = new ScheduledChannel(this.#tap, (isOrderly) => this.#cut(isOrderly), delivery);
    scheduler.addChannel(this.#number, this.#channel);
    this.#receiver.on('close', () => {
      this.#channel = undefined;
      scheduler.removeChannel(this.#number);
    });
  }

  /** A replication stream belongs to no request, so an exploration lets it flow. */
  #scheduledChannel(): ScheduledChannel | undefined {
    return this.#tap.isReplication ? undefined : this.#channel;
  }

  #fromSender(bytes: Buffer, lane: Lane): void {
    const { deferred, holds, scheduler } = this.#state;
    const timeNs = this.#mayDefer(lane) ? trueTimeNow() : undefined;
    if (timeNs !== undefined && !holds.mayHoldAt(timeNs))
      return this.#defer(lane, this.#readRequests, bytes, timeNs);
    deferred.flush();
    const send = (chunk: Chunk): void => lane.pass(bytes, chunk);
    const channel = this.#scheduledChannel();
    // A hold is drawn from the time. With a new time it would need to win a second draw.
    this.#chunkTimeNs = timeNs;
    if (channel) scheduler.fromSender(channel, bytes, send);
    else send(this.#tap.fromSender(bytes));
    this.#chunkTimeNs = undefined;
  }

  #fromReceiver(bytes: Buffer, lane: Lane): void {
    if (this.#mayDefer(lane)) return this.#defer(lane, this.#readReplies, bytes, trueTimeNow());
    this.#state.deferred.flush();
    const channel = this.#scheduledChannel();
    if (channel) this.#state.scheduler.fromReceiver(channel, bytes, lane.pass);
    else if (this.#tap.fromReceiver(bytes)) lane.pass(this.#tap.editedReply ?? bytes);
  }

  /** Whether the lane's next chunk passes at once and unchanged, unless a hold is drawn for it. */
  #mayDefer(lane: Lane): boolean {
    const state = this.#state;
    if (!state.reads || this.#isProbe || state.mustReadOnArrival()) return false;
    return !lane.isBlocked() && this.#tap.isTransparent;
  }

  #defer(lane: Lane, read: DeferredRead, bytes: Uint8Array, timeNs: number): void {
    lane.write(bytes);
    this.#state.deferred.add(read, bytes, timeNs);
  }

  readonly #readRequests: DeferredRead = (bytes, timeNs) => {
    this.#chunkTimeNs = timeNs;
    this.#tap.deliver(this.#tap.fromSender(bytes));
    this.#chunkTimeNs = undefined;
    this.#noteTraffic();
  };

  readonly #readReplies: DeferredRead = (bytes, timeNs) => {
    this.#chunkTimeNs = timeNs;
    this.#tap.fromReceiver(bytes);
    this.#chunkTimeNs = undefined;
    this.#noteTraffic();
  };

  /** Counts a chunk that the tap has seen, and reports the link if the tap could not read it. */
  #noteTraffic(): void {
    if (this.#isProbe) return;
    const state = this.#state;
    if (this.#link.from !== clientsHost) state.messages += 1;
    if (this.#unread && state.backlog.isRecording) {
      state.backlog.addUnread(this.#unread);
      this.#unread = undefined;
    }
  }

  /** Resets or closes the sender's side, and closes the receiver's side in order. */
  #cut(isOrderly = false): void {
    if (isOrderly) this.#sender.end().resume();
    else resetSocket(this.#sender);
    // The receiver gets no reset, because that could overtake the end of the request.
    this.#receiver.end().resume();
  }

  #openTap(protocol: ProtocolName | undefined): Tap {
    return new Tap({
      link: this.#link,
      connection: this.#number,
      protocol: this.#state.reads ? protocol : 'none',
      policies: this.#policies,
      nowNs: () => this.#chunkTimeNs ?? trueTimeNow(),
      reset: (isOrderly) => this.#cut(isOrderly),
      identifiesCalls: () => this.#state.scheduler.isExecuting,
      ended: (request) => {
        this.#record(request);
        if (this.#channel) this.#state.scheduler.statementEnded(this.#channel, request);
      },
      // A replication stream has no requests, so the log misses nothing.
      unread: (link) => (this.#unread = this.#tap.isReplication ? undefined : link),
    });
  }

  #record({ exchange }: OpenExchange): void {
    if (!this.#isProbe) this.#state.backlog.add(exchange);
  }

  /**
   * Returns whether data from this socket is lost. TCP would retransmit it, so unless the mode is
   * `silent`, the connection is reset once the vanished host is back.
   */
  #dropsDataFrom(from: Socket): boolean {
    const halfOpen = this.#halfOpen;
    if (halfOpen?.survivor === from && halfOpen.mode !== 'silent') {
      halfOpen.mode = 'reset';
      if (!this.#state.gone.has(halfOpen.lost)) this.#reset();
    }
    return halfOpen !== undefined;
  }

  /** A half-open connection passes on no close. If its surviving end closes, it is discarded. */
  #hidesEnd(socket: Socket): boolean {
    if (this.#halfOpen?.survivor === socket) this.#reset();
    return this.#halfOpen !== undefined;
  }

  /** Resets both sides. Returns false, which callers pass on as "not half open". */
  #reset(): false {
    for (const socket of [this.#sender, this.#receiver]) resetSocket(socket);
    this.#state.open.delete(this);
    return false;
  }

  #lane(from: Socket, to: Socket, pair: HostPair): Lane {
    // The actions that wait behind a delayed chunk. Undefined while nothing is delayed.
    let queued: (() => void)[] | undefined;
    let unstalledMs = -Infinity;
    const next = (act: () => void): void => void (queued ? queued.push(act) : act());
    const write = (bytes: Uint8Array): void => {
      if (to.write(bytes) || to.destroyed) return;
      from.pause();
      to.once('drain', () => from.resume());
    };
    const release = (): void => {
      this.#state.deferred.flush();
      const waiting = queued!;
      queued = undefined;
      from.resume();
      // One of them may begin a stall, behind which the others wait again.
      for (const act of waiting) next(act);
    };
    const block = (): void => {
      queued = [];
      from.pause();
    };
    const pass = (bytes: Uint8Array, chunk?: Chunk): void => {
      const state = this.#state;
      this.#noteTraffic();
      const mayBeLate = state.late.isActive && !this.#isProbe && queued === undefined;
      const lateMs = mayBeLate ? state.late.delayMsOf(pair, performance.now()) : 0;
      const delayMs = Math.max(lateMs, chunk?.holdMs ?? 0);
      if (delayMs > 0 && queued === undefined) {
        block();
        setTimeout(release, delayMs).unref();
      }
      const stall = chunk === undefined ? state.replication.stall(this.#tap) : chunk.stall;
      const sentMs = stall && performance.now();
      if (stall !== undefined)
        next(() => {
          block();
          void stall.then(() => {
            unstalledMs = performance.now();
            state.wasStalledDataLost = !to.readable;
            release();
          });
        });
      next(() => {
        const heldMs = sentMs === undefined ? chunk?.holdMs : performance.now() - sentMs;
        if (chunk !== undefined && !this.#tap.deliver(chunk, heldMs)) return;
        if (chunk?.edited?.length !== 0) write(chunk?.edited ?? bytes);
        // For a forged response, close the receiver's side and act as if it had sent the response.
        if (chunk?.response) to.end().emit('data', chunk.response);
      });
    };
    const end = (act: () => void): void =>
      next(() => {
        const waitMs = unstalledMs + stalledCloseMs - performance.now();
        if (waitMs <= 0) return act();
        setTimeout(act, waitMs).unref();
      });
    return { pass, write, next, end, isBlocked: () => queued !== undefined };
  }
}
