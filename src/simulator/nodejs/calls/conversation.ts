/**
 * One traced connection, seen from both ends. A tap reads its exchanges. This adds what only the
 * simulator knows: whose code sent each, and whether its reply got back.
 *
 * In a protocol without a reader, each write of the end that dialled is a request, and each write
 * of the other end replies to the oldest open one.
 */
import type { Writable } from '../../../core/data/writable.ts';
import type { Link } from '../../../core/model/ids.ts';
import type { Exchange, UnreadLink } from '../../../core/wire/exchange.ts';
import type { OpenExchange } from '../../../network/wire/policy.ts';
import { type Chunk, Tap } from '../../../network/wire/tap.ts';
import { firstWord } from '../../network/describe-bytes.ts';

export interface Recording {
  nowNs: () => number;
  /** In the order of their arrival. */
  readonly calls: Call[];
  readonly unread: UnreadLink[];
  /** How many of each the run has created. */
  promises: number;
  connections: number;
}

export interface Owner {
  readonly action?: number | undefined;
  readonly frames?: readonly string[] | undefined;
}

export interface Writer extends Owner {
  /** The frames were on the stack of the write, so no promise knows them better. */
  readonly isOnStack?: boolean;
}

export interface Call {
  readonly exchange: Writable<Exchange>;
  readonly request?: OpenExchange;
  readonly endOffset: number;
  readonly writer: Writer;
  /** The count of promises when it was sent. */
  readonly promises: number;
  /** The session that the server has named in a deadlock. */
  blockedBy?: number | undefined;
  reply?: Reply;
  /** As the network's tap has read it, which knows of injected errors. */
  tapped?: Exchange | undefined;
}

/** What ends some calls for their sender: one write of the receiver, or a closed connection. */
export interface Reply {
  readonly calls: readonly Call[];
  readonly endOffset: number;
  /** The owners of the promises that it has settled, in their order. */
  readonly settled: Owner[];
  readNs?: number;
}

export class Conversation {
  readonly number: number;
  readonly tap: Tap;
  /** The action of the bytes that the receiver has read last. */
  serving: number | undefined;
  readonly #recording: Recording;
  readonly #link: Link;
  readonly #bytes = { sent: 0, arrived: 0, answered: 0, received: 0 };
  readonly #writes: { readonly endOffset: number; readonly action: number | undefined }[] = [];
  /** A call moves through these three. */
  readonly #underWay: Call[] = [];
  readonly #running = new Map<Exchange, Call>();
  readonly #replies: Reply[] = [];
  readonly #ended: Call[] = [];
  #isUnread = false;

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
        this.#isUnread = true;
        if ((link.from as string) !== 'controller') recording.unread.push(unread);
      },
    });
  }

  sent(bytes: Uint8Array, writer: Writer): void {
    const { requests } = this.tap.fromSender(bytes);
    const endOffset = (this.#bytes.sent += bytes.length);
    const origin = { writer, promises: this.#recording.promises };
    this.#writes.push({ endOffset, action: requests[0]?.exchange.action ?? writer.action });
    for (const request of requests) this.#underWay.push({ ...request, request, ...origin });
    if (!this.#isUnread || bytes.length === 0) return;
    const sent = { text: firstWord(bytes), parameters: [], arrivedNs: 0 };
    const exchange = { ...this.#link, connection: this.number, ...sent };
    this.#underWay.push({ exchange, endOffset, ...origin });
  }

  /** Keeps the offsets of both ends in step while the network injects errors. */
  tapped(removedBytes: number, chunk?: Chunk): void {
    this.#bytes[chunk ? 'arrived' : 'received'] += removedBytes;
    if (chunk === undefined || chunk.requests.length === 0) return;
    const byOffset = new Map(chunk.requests.map((each) => [each.endOffset, each.exchange]));
    for (const call of this.#underWay) {
      if (call.endOffset > chunk.requests.at(-1)!.endOffset) break;
      call.tapped ??= byOffset.get(call.endOffset);
    }
    if (chunk.response === undefined) return;
    this.arrived(0);
    this.answered(chunk.response);
  }

  /** The receiver reads more bytes. Returns the calls that they complete. */
  arrived(length: number, heldMs = 0): readonly Call[] {
    if (length > 0) this.serving = this.#writes[0]?.action;
    this.#bytes.arrived += length;
    takeUpTo(this.#writes, this.#bytes.arrived);
    const calls = takeUpTo(this.#underWay, this.#bytes.arrived);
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
  answered(bytes: Uint8Array): readonly Call[] {
    this.tap.fromReceiver(bytes);
    const [oldest] = this.#running.values();
    if (this.#isUnread && oldest !== undefined) {
      oldest.exchange.endedNs = this.#recording.nowNs();
      oldest.exchange.result = `${bytes.length} bytes`;
      this.#end(oldest.exchange);
    }
    const calls = this.#ended.splice(0);
    this.#bytes.answered += bytes.length;
    for (const { exchange } of calls) exchange.isReplyLost = true;
    if (calls.length > 0)
      this.#replies.push({ calls, endOffset: this.#bytes.answered, settled: [] });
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

  /** The sender sees the end. Its requests may still arrive, and be answered in vain. */
  closed(): Reply | undefined {
    const lost = this.#replies.flatMap(({ calls }) => calls);
    const calls = [...lost, ...this.#running.values(), ...this.#underWay];
    return calls.length === 0 ? undefined : this.#read({ calls, endOffset: 0, settled: [] });
  }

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

function takeUpTo<T extends { readonly endOffset: number }>(queue: T[], offset: number): T[] {
  const count = queue.findIndex(({ endOffset }) => endOffset > offset);
  return queue.splice(0, count === -1 ? queue.length : count);
}
