/**
 * One traced connection, seen from both ends. The sender is the end that dialled, and the receiver
 * the other one. A tap parses the bytes into exchanges (a request and its reply). This module adds
 * what only the simulator knows: which action (operation of the test's clients) sent each request,
 * and whether the reply reached the sender.
 *
 * A call passes through `sent`, `arrived`, the receiver's reply, and `received`. Reads do not line
 * up with writes, so calls are matched by their end offsets in the byte stream.
 *
 * If dsp cannot parse the protocol, each write of the sender counts as a request, and each write of
 * the receiver as the reply to the oldest open request.
 */
import type { Writable } from '../../../core/data/writable.ts';
import type { Link } from '../../../core/model/ids.ts';
import type { Exchange, UnreadLink } from '../../../core/model/exchange.ts';
import type { OpenExchange } from '../../../wire/taps/policy.ts';
import { type Chunk, Tap } from '../../../wire/taps/tap.ts';
import { firstWord } from '../../network/describe-bytes.ts';

/** What all conversations of one run record together. */
export interface Recording {
  nowNs: () => number;
  /** In the order in which they reached their receivers. */
  readonly calls: TracedCall[];
  /** The links with traffic that dsp could not parse. */
  readonly unread: UnreadLink[];
  /** How many promises and connections the run has created so far. */
  promises: number;
  connections: number;
}

/** The action on whose behalf code runs, and the application's stack frames that led there. */
export interface CallOwner {
  readonly action?: number | undefined;
  readonly frames?: readonly string[] | undefined;
}

export interface Writer extends CallOwner {
  /** True if the frames were on the stack of the write itself, which is the most exact source. */
  readonly isOnStack?: boolean;
}

/** One request, with what is known about its origin and its reply. */
export interface TracedCall {
  readonly exchange: Writable<Exchange>;
  /** The request as the tap parsed it. Absent for an unknown protocol. */
  readonly request?: OpenExchange;
  /** The offset after its last byte in the sender's stream. */
  readonly endOffset: number;
  readonly writer: Writer;
  /** How many promises the run had created when the request was sent. */
  readonly promises: number;
  /** The session that the server has named in a deadlock. */
  blockedBy?: number | undefined;
  reply?: Reply;
  /** The same exchange as read by the network's tap, which records injected errors. */
  tapped?: Exchange | undefined;
}

/** The event that completes calls for their sender: a write of the receiver, or a close. */
export interface Reply {
  readonly calls: readonly TracedCall[];
  readonly endOffset: number;
  /** The owners of the promises that it has settled, in their order. */
  readonly settled: CallOwner[];
  readNs?: number;
}

export class Conversation {
  readonly number: number;
  readonly tap: Tap;
  /** The action of the bytes that the receiver has read last. */
  serving: number | undefined;
  readonly #recording: Recording;
  readonly #link: Link;
  /**
   * Stream offsets. The first two count request bytes written and read, the last two reply bytes
   * written and read.
   */
  readonly #bytes = { sent: 0, arrived: 0, replied: 0, received: 0 };
  /** The sender's writes that the receiver has not read completely. */
  readonly #writes: { readonly endOffset: number; readonly action: number | undefined }[] = [];
  /** Calls that the receiver has not read yet. */
  readonly #inTransit: TracedCall[] = [];
  /** Calls that the receiver has read and is handling. */
  readonly #running = new Map<Exchange, TracedCall>();
  /** Replies that the sender has not read yet. */
  readonly #replies: Reply[] = [];
  /** Calls that the receiver's current write has completed. They become the next reply. */
  readonly #ended: TracedCall[] = [];
  #isUnknownProtocol = false;

  constructor(recording: Recording, link: Link) {
    this.#recording = recording;
    this.#link = link;
    this.number = ++recording.connections;
    this.tap = new Tap({
      link,
      connection: this.number,
      policies: [],
      nowNs: recording.nowNs,
      reset() {},
      ended: ({ exchange }, result) => result && this.#end(exchange, result.blockedBy),
      unread: (unread) => {
        this.#isUnknownProtocol = true;
        if ((link.from as string) !== 'controller') recording.unread.push(unread);
      },
    });
  }

  /** The sender writes. Each request that the bytes complete becomes a call in transit. */
  sent(bytes: Uint8Array, writer: Writer): void {
    const { requests } = this.tap.fromSender(bytes);
    const endOffset = (this.#bytes.sent += bytes.length);
    this.#writes.push({ endOffset, action: requests[0]?.exchange.action ?? writer.action });
    const origin = { writer, promises: this.#recording.promises };
    for (const request of requests) this.#inTransit.push({ ...request, request, ...origin });
    if (!this.#isUnknownProtocol || bytes.length === 0) return;
    const sent = { text: firstWord(bytes), parameters: [], arrivedNs: 0 };
    const exchange = { ...this.#link, connection: this.number, ...sent };
    this.#inTransit.push({ exchange, endOffset, ...origin });
  }

  /**
   * Handles an edit by the network's own tap, which injects errors. It removed `removedBytes` from
   * a request (`chunk` is set) or from a reply. The other end never reads those bytes, so its
   * offset is advanced here.
   */
  tapped(removedBytes: number, chunk?: Chunk): void {
    this.#bytes[chunk ? 'arrived' : 'received'] += removedBytes;
    if (chunk === undefined || chunk.requests.length === 0) return;
    const byOffset = new Map(chunk.requests.map((each) => [each.endOffset, each.exchange]));
    for (const call of this.#inTransit) {
      if (call.endOffset > chunk.requests.at(-1)!.endOffset) break;
      call.tapped ??= byOffset.get(call.endOffset);
    }
    // An injected response stands in for the receiver's reply.
    if (chunk.response === undefined) return;
    this.arrived(0);
    this.answered(chunk.response);
  }

  /** The receiver reads more bytes. Returns the calls that they complete. */
  arrived(length: number, heldMs = 0): readonly TracedCall[] {
    if (length > 0) this.serving = this.#writes[0]?.action;
    this.#bytes.arrived += length;
    takeUpTo(this.#writes, this.#bytes.arrived);
    const calls = takeUpTo(this.#inTransit, this.#bytes.arrived);
    for (const call of calls) {
      call.exchange.arrivedNs = call.exchange.endedNs ?? this.#recording.nowNs();
      if (call.exchange.endedNs === undefined) this.#running.set(call.exchange, call);
      this.#recording.calls.push(call);
    }
    const requests = calls.flatMap(({ request }) => request ?? []);
    this.tap.deliver({ requests, holdMs: 0, brief: undefined }, heldMs);
    return calls;
  }

  /** The receiver writes. Returns the calls that this ends. */
  answered(bytes: Uint8Array): readonly TracedCall[] {
    this.tap.fromReceiver(bytes);
    const [oldest] = this.#running.values();
    if (this.#isUnknownProtocol && oldest !== undefined) {
      oldest.exchange.endedNs = this.#recording.nowNs();
      oldest.exchange.result = `${bytes.length} bytes`;
      this.#end(oldest.exchange);
    }
    const calls = this.#ended.splice(0);
    this.#bytes.replied += bytes.length;
    // A reply counts as lost until the sender has read it (`received`).
    for (const { exchange } of calls) exchange.isReplyLost = true;
    if (calls.length > 0)
      this.#replies.push({ calls, endOffset: this.#bytes.replied, settled: [] });
    return calls;
  }

  /** The sender reads more bytes. Returns their reply, unless they belong to several. */
  received(length: number): Reply | undefined {
    const [first, second] = this.#replies;
    this.#bytes.received += length;
    for (const { calls } of takeUpTo(this.#replies, this.#bytes.received))
      for (const { exchange } of calls) delete exchange.isReplyLost;
    const isMerged = second !== undefined && this.#bytes.received > first!.endOffset;
    return first === undefined || isMerged ? undefined : this.#read(first);
  }

  /** The sender sees the connection close. Its requests may still arrive and be handled. */
  closed(): Reply | undefined {
    const unread = this.#replies.flatMap(({ calls }) => calls);
    const calls = [...unread, ...this.#running.values(), ...this.#inTransit];
    return calls.length === 0 ? undefined : this.#read({ calls, endOffset: 0, settled: [] });
  }

  /** Records that the sender reads this reply now. */
  #read(reply: Reply): Reply {
    reply.readNs = this.#recording.nowNs();
    for (const call of reply.calls) call.reply = reply;
    return reply;
  }

  #end(exchange: Exchange, blockedBy?: number): void {
    this.#ended.push(Object.assign(this.#running.get(exchange)!, { blockedBy }));
    this.#running.delete(exchange);
  }
}

/** Removes and returns the leading elements that end at or before `offset`. */
function takeUpTo<T extends { readonly endOffset: number }>(queue: T[], offset: number): T[] {
  const count = queue.findIndex(({ endOffset }) => endOffset > offset);
  return queue.splice(0, count === -1 ? queue.length : count);
}
