/**
 * One simulated connection with its two endpoints: the dialler, which opened it, and the acceptor.
 * Frames arrive in the order in which they were sent, or not at all.
 *
 * A frame is one JSON message, or one write to a byte stream (a `StreamPart`). A close travels as
 * an undefined frame. Faults are applied when a frame arrives: first those of the link (the
 * direction from one host to the other), then those of the connection's tap, which parses the
 * protocol and may lose a reply or inject an error.
 */
import { clientsHost, type HostPair, type Link } from '../../core/model/ids.ts';
import type { HalfOpenMode } from '../../core/seams/connections.ts';
import type { LinkFault } from '../../core/seams/runtime.ts';
import type { ConnectionEvents, DialEvents, Frame } from '../../../nodes/sdk/network.ts';
import { type Chunk, Tap } from '../../wire/taps/tap.ts';
import { InFlight } from './in-flight.ts';
import { jsonCopy } from './json-copy.ts';
import type {
  ConnectionTap,
  Listener,
  NetworkConnection,
  NetworkProcess,
  Medium,
} from './medium.ts';
import { isStreamPart, release, type StreamPart } from './stream-part.ts';
import type { SimulatedHostId, SimulatedLink } from './link.ts';

interface ConnectionOwner extends Medium {
  remove(connection: SimulatedConnection): void;
}

export class SimulatedConnection {
  readonly network: ConnectionOwner;
  /** Carries frames from the dialling endpoint; `backward` carries those from the other one. */
  readonly forward: SimulatedLink;
  readonly backward: SimulatedLink;
  readonly dialler: Endpoint;
  readonly diallerPort: number;
  /** Whether frames are delivered uncopied. False for clients: workloads may mutate values. */
  readonly sharesFrames: boolean;
  /**
   * Whether the connection belongs to the system under test. False for dsp's own link probes and
   * status requests, and for connections of a host with itself.
   */
  readonly isTraffic: boolean;
  readonly isBetweenNodes: boolean;
  /**
   * Present once the host at one end (`lost`) has vanished. `mode` says when the other end gets a
   * reset: when the host is back (`reset`), when that end has also sent something (`stay`), or
   * never (`silent`).
   */
  #halfOpen: { readonly lost: SimulatedHostId; mode: HalfOpenMode } | undefined;
  readonly #tap: ConnectionTap | undefined;
  /**
   * The start of the request that awaits a reply: the first bytes that the dialler has delivered
   * since it last received any.
   */
  unanswered: StreamPart | undefined;
  #acceptor: Endpoint | undefined;
  /** Links on which a blackhole has dropped a frame of this connection. */
  #droppedOn: Set<SimulatedLink> | undefined;

  constructor(
    network: ConnectionOwner,
    from: NetworkProcess,
    to: SimulatedHostId,
    events: DialEvents,
    diallerPort: number,
  ) {
    this.network = network;
    this.diallerPort = diallerPort;
    this.sharesFrames = network.sharesFrames && from.host !== clientsHost;
    this.isTraffic = from.isProbe !== true && from.host !== 'controller' && from.host !== to;
    this.isBetweenNodes = this.isTraffic && from.host !== clientsHost;
    this.forward = network.link(from.host, to);
    this.backward = network.link(to, from.host);
    this.dialler = new Endpoint(this, from, this.forward, events);
    this.#tap = from.isProbe
      ? undefined
      : network.tapOf({ from: from.host, to } as Link, (isOrderly) =>
          this.break(isOrderly ? 'closed by the other end' : 'reset'),
        );
    if (this.isTraffic && this.#tap instanceof Tap) this.#tap.observer = network.activity;
  }

  /** The tap of a connection that is open at both ends and counts as traffic, if it has one. */
  get liveTap(): Tap | undefined {
    const isOpen = this.dialler.state === 'open' && this.#acceptor?.state === 'open';
    return isOpen && this.isTraffic && this.#tap instanceof Tap ? this.#tap : undefined;
  }

  /**
   * Whether the connection is silently dead or read-only, so that the program must replace it. A
   * random reset would do that for the program, and hide the bug.
   */
  get needsReplacement(): boolean {
    return this.#halfOpen?.mode === 'silent' || this.liveTap?.isReadOnly === true;
  }

  /**
   * Passes a frame (undefined for a close) through the tap. Returns true if it must be dropped,
   * because it is a lost reply or follows one.
   */
  losesAsReply(sender: Endpoint, frame: Frame | undefined): boolean {
    const tap = this.#tap;
    if (tap === undefined) return false;
    const data = frame && (isStreamPart(frame) ? frame.bytes : frame.kind);
    const isRequest = sender === this.dialler;
    // After a lost reply, the client's close still reaches the server, but not the reverse.
    if (data === undefined || data.length === 0) return tap.isBroken && !isRequest;
    if (!isRequest) return !tap.fromReceiver(data);
    // A chunk holds the requests that the tap has parsed from the data.
    const chunk = tap.fromSender(data);
    if (isStreamPart(frame!)) frame.chunk = chunk;
    return !tap.deliver(chunk);
  }

  /** Applies the tap's edits to a part that has just passed it. Undefined if nothing remains. */
  edited(sender: Endpoint, part: StreamPart): StreamPart | undefined {
    if (!(this.#tap instanceof Tap) || part.bytes.length === 0) return part;
    // The tap stores the edit of a request in its chunk, and that of a reply in `editedReply`.
    const chunk = sender === this.dialler ? part.chunk : undefined;
    const bytes = chunk ? chunk.edited : this.#tap.editedReply;
    const removedBytes = part.bytes.length - (bytes ?? part.bytes).length;
    this.dialler.onTapped?.(removedBytes, chunk);
    if (bytes === undefined) return part;
    // The receiver never reads the removed bytes, so they are credited to flow control here.
    part.sender?.wasRead(removedBytes);
    // An injected error response goes back to the dialler, and ends the stream to the acceptor.
    if (chunk?.response)
      this.#acceptor!.send({ kind: 'bytes', bytes: chunk.response, isLast: false } as StreamPart);
    const isLast = part.isLast || chunk?.response !== undefined;
    return bytes.length > 0 || isLast ? { ...part, bytes, isLast } : undefined;
  }

  /** Handles the arrival of the dial at its host. Without a listener the connection is refused. */
  accept(listener: Listener | undefined): void {
    if (this.dialler.state === 'closed' || this.#halfOpen !== undefined) return;
    if (listener === undefined) return this.dialler.closed('refused');
    const acceptor = new Endpoint(this, listener.process, this.backward);
    this.#acceptor = acceptor;
    acceptor.peer = this.dialler;
    this.dialler.peer = acceptor;
    acceptor.state = 'open';
    this.dialler.open();
    listener.process.run(
      () => (acceptor.events = listener.accept(acceptor, this.dialler.process.host)),
    );
  }

  /**
   * Closes the endpoint on `host` without notifying its peer. Returns whether this left the
   * connection half open.
   */
  abandon(host: SimulatedHostId, mode: HalfOpenMode): boolean {
    const { from, to } = this.forward;
    if (!this.isTraffic || (host !== from && host !== to)) return false;
    const [lostEnd, survivingEnd] =
      host === from ? [this.dialler, this.#acceptor] : [this.#acceptor, this.dialler];
    if (
      lostEnd?.state === 'closed' ||
      survivingEnd === undefined ||
      survivingEnd.state === 'closed'
    )
      return false;
    if (lostEnd !== undefined) lostEnd.state = 'closed';
    // A peer that is still dialling retries until it gets a response, so it will see a reset.
    this.#halfOpen = { lost: host, mode: survivingEnd.state === 'open' ? mode : 'reset' };
    return true;
  }

  /** Handles the return of the vanished host. Returns whether the connection stays half open. */
  reappear(): boolean {
    if (this.#halfOpen?.mode === 'reset') this.break('reset');
    return this.#halfOpen !== undefined && this.#halfOpen.mode !== 'reset';
  }

  /** Handles a frame whose receiver is closed. TCP would retransmit it until it gets a reset. */
  undelivered(link: SimulatedLink): void {
    if (this.#halfOpen === undefined || link.to !== this.#halfOpen.lost) return;
    if (this.#halfOpen.mode === 'silent') return;
    this.#halfOpen.mode = 'reset';
    if (link.faults.blackhole !== undefined) this.dropped(link);
    else if (!this.network.gone.has(link.to)) this.resetAfter(0);
  }

  hasDroppedOn(link: SimulatedLink): boolean {
    return this.#droppedOn?.has(link) === true;
  }

  /** Records that a blackhole dropped a frame, so that healing the link resets the connection. */
  dropped(link: SimulatedLink): void {
    (this.#droppedOn ??= new Set()).add(link);
  }

  resetAfter(delayMs: number): void {
    this.network.time.after(delayMs, () => this.break('reset'));
  }

  /** Delivers the frames that the link held back while it was slow. */
  release(link: SimulatedLink): void {
    if (link === this.forward) this.dialler.inFlight.release();
    if (link === this.backward) this.#acceptor?.inFlight.release();
  }

  /** Closes both endpoints at once; both processes get the reason. */
  break(reason: string): void {
    this.dialler.closed(reason);
    this.#acceptor?.closed(reason);
  }

  /** Closes the process's endpoint, as an operating system does for a process that ends. */
  processEnded(process: NetworkProcess): void {
    for (const endpoint of [this.dialler, this.#acceptor])
      if (endpoint?.process === process) {
        endpoint.close();
        release(endpoint.events);
      }
  }

  /** Frees what both ends hold, when the simulation is over. */
  releaseResources(): void {
    for (const endpoint of [this.dialler, this.#acceptor]) release(endpoint?.events);
  }
}

/** One end of a connection. It sends over `link`, and passes what it receives to `events`. */
class Endpoint implements NetworkConnection {
  readonly process: NetworkProcess;
  events: ConnectionEvents | undefined;
  peer: Endpoint | undefined;
  onTapped?: (removedBytes: number, chunk?: Chunk) => void;
  state: 'dialling' | 'open' | 'closed' = 'dialling';
  readonly inFlight: InFlight;
  readonly #connection: SimulatedConnection;
  readonly link: SimulatedLink;
  /** The bytes delivered since the link's current `break` fault was installed. */
  #carried: { readonly since: LinkFault | undefined; bytes: number } = nothingCarried;

  constructor(
    connection: SimulatedConnection,
    process: NetworkProcess,
    link: SimulatedLink,
    events?: DialEvents,
  ) {
    this.#connection = connection;
    this.process = process;
    this.link = link;
    this.events = events;
    this.inFlight = new InFlight(connection.network.time, link);
  }

  get diallerPort(): number {
    return this.#connection.diallerPort;
  }

  open(): void {
    this.state = 'open';
    this.process.run(() => {
      if (this.state === 'open') (this.events as DialEvents).opened();
    });
  }

  send(frame: Frame): boolean {
    if (this.state !== 'open') return false;
    if (isStreamPart(frame)) return this.#sendBytes(frame);
    this.#transmit(this.#connection.sharesFrames ? frame : jsonCopy(frame));
    return true;
  }

  /**
   * Sends stream bytes. A `slice` fault splits them into several parts; messages are never split.
   */
  #sendBytes(part: StreamPart): true {
    const { slice } = this.link.faults;
    const { length } = part.bytes;
    const size = slice === undefined || length === 0 ? Math.max(length, 1) : slice.bytesAverage;
    for (let offset = 0; offset === 0 || offset < length; offset += size) {
      const bytes = part.bytes.subarray(offset, offset + size);
      const sent = { ...part, bytes, isLast: part.isLast && offset + size >= length };
      this.#transmit(sent, offset);
    }
    return true;
  }

  close(): void {
    if (this.state === 'closed') return;
    this.state = 'closed';
    if (this.#isPeerGone()) this.#connection.network.remove(this.#connection);
    else this.#transmit(undefined);
  }

  /** Handles a close by the other endpoint or the network. */
  closed(reason: string): void {
    if (this.state === 'closed') return;
    this.state = 'closed';
    if (this.#isPeerGone()) this.#connection.network.remove(this.#connection);
    this.process.run(() => this.events?.closed(reason));
  }

  #isPeerGone(): boolean {
    return this.peer === undefined || this.peer.state === 'closed';
  }

  /**
   * Delivers a frame, or the close, after everything that was sent earlier. `precedingBytes` counts
   * the earlier slices of the same write.
   */
  #transmit(frame: Frame | undefined, precedingBytes = 0): void {
    const { network, isTraffic, isBetweenNodes } = this.#connection;
    const sentMs = network.time.nowMs;
    if (isBetweenNodes) network.messages += 1;
    if (network.late.isActive && isTraffic && frame !== undefined)
      this.inFlight.holdFor(network.late.delayMsOf(this.link as HostPair, sentMs));
    const bytes = this.link.needsSizes ? bytesOf(frame) : 0;
    this.inFlight.send(bytes, () => this.#arrive(frame, sentMs), precedingBytes);
  }

  /**
   * Handles the arrival at the peer of a frame that this endpoint sent. The frame is delivered
   * unless the peer is closed, a link fault loses it, or the tap drops it.
   */
  #arrive(frame: Frame | undefined, sentMs: number): void {
    const { peer } = this;
    const isPeerOpen = peer !== undefined && peer.state === 'open';
    const applyLoss = isPeerOpen && this.link.isLossy ? this.#lossOf(frame) : undefined;
    const arrives =
      isPeerOpen && applyLoss === undefined && !this.#connection.losesAsReply(this, frame);
    if (frame !== undefined) this.#report(frame, sentMs, arrives);
    if (arrives && frame !== undefined && isStreamPart(frame)) {
      const part = this.#connection.edited(this, frame);
      if (part !== undefined) peer.process.run(() => peer.#receive(part));
    } else if (arrives) peer.process.run(() => peer.#receive(frame));
    else if (isPeerOpen) applyLoss?.();
    else this.#connection.undelivered(this.link);
  }

  #receive(frame: Frame | undefined): void {
    if (this.state !== 'open') return;
    if (frame !== undefined && isStreamPart(frame) && frame.bytes.length > 0)
      this.#trackUnanswered(frame);
    if (frame === undefined) this.closed('closed by the other end');
    else this.events?.frame(frame);
  }

  /** Bytes that reach the acceptor begin a request. Bytes that reach the dialler end it. */
  #trackUnanswered(received: StreamPart): void {
    const connection = this.#connection;
    connection.unanswered =
      this === connection.dialler ? undefined : (connection.unanswered ?? received);
  }

  /**
   * If the link's faults lose the frame, returns their effect on the connection. Undefined if the
   * frame passes.
   */
  #lossOf(frame: Frame | undefined): (() => void) | undefined {
    const connection = this.#connection;
    const { blackhole, reset, break: breakFault } = this.link.faults;
    if (blackhole !== undefined) return () => connection.dropped(this.link);
    if (reset !== undefined) return () => connection.resetAfter(reset.afterMs);
    if (breakFault === undefined) return undefined;
    // A `break` fault lets `afterBytes` bytes through, and then resets the connection.
    if (this.#carried.since !== breakFault) this.#carried = { since: breakFault, bytes: 0 };
    this.#carried.bytes += bytesOf(frame);
    const excessBytes = this.#carried.bytes - breakFault.afterBytes;
    if (excessBytes <= 0) return undefined;
    return () => {
      if (frame !== undefined && isStreamPart(frame)) this.#deliverStart(frame, excessBytes);
      connection.break('reset');
    };
  }

  /** Delivers the bytes before the limit, when a stream breaks in the middle of a message. */
  #deliverStart(part: StreamPart, lostBytes: number): void {
    const bytes = part.bytes.subarray(0, Math.max(0, part.bytes.length - lostBytes));
    const { peer } = this;
    if (bytes.length > 0)
      peer?.process.run(() => peer.events?.frame({ ...part, bytes, isLast: false } as Frame));
  }

  #report(frame: Frame, sentMs: number, arrived: boolean): void {
    const { onDelivery, time } = this.#connection.network;
    const { from, to } = this.link;
    onDelivery?.({ from, to, sentMs, arrivedMs: arrived ? time.nowMs : undefined, frame });
  }
}

const nothingCarried = { since: undefined, bytes: 0 };

/** The size on a real connection, except for the few bytes of the length prefix. */
function bytesOf(frame: Frame | undefined): number {
  if (frame === undefined) return 0;
  return isStreamPart(frame) ? frame.bytes.length : Buffer.byteLength(JSON.stringify(frame));
}
