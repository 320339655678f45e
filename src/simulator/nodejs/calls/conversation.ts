/**
 * The calls on one connection, seen from both ends. No protocol is parsed: a write of the end that
 * dialled is a request, and a write of the other end answers the oldest request that has no reply.
 */
import type { ActionCall } from '../../../core/model/simulated-record.ts';
import type { Writable } from '../../../core/data/writable.ts';
import { replyWords } from '../../network/call-words.ts';

export interface TracedCall extends Writable<Omit<ActionCall, 'action' | 'place' | 'reply'>> {
  action: number | undefined;
  place: string | undefined;
  /** The place was on the stack of the write, so no promise knows it better. */
  readonly isPlaceSure: boolean;
  reply?: string | undefined;
  /** The tracer's count of promises when it was sent. */
  readonly promises: number;
  /** Whose promises its reply has settled first, in their order. */
  owners?: Owner[];
}

export interface Owner {
  readonly action: number;
  readonly place: string | undefined;
}

interface Pending {
  readonly call: TracedCall;
  /** Where the request ends and the reply begins, in the bytes of their directions. */
  requestEnd: number;
  replyStart?: number;
}

export class Conversation {
  /** The last call that the accepting end has begun to read, and the last with a reply. */
  serving: TracedCall | undefined;
  replied: TracedCall | undefined;
  readonly #pending: Pending[] = [];
  readonly #bytes = { sent: 0, arrived: 0, answered: 0, received: 0 };

  /** The calls that wait for their replies, the oldest first. */
  get waiting(): TracedCall[] {
    return this.#pending.map(({ call }) => call);
  }

  /** Without a call, the bytes continue the last request. */
  sent(length: number, call?: TracedCall): void {
    this.#bytes.sent += length;
    if (call !== undefined) this.#pending.push({ call, requestEnd: 0 });
    const last = this.#pending.at(-1);
    if (last !== undefined) last.requestEnd = this.#bytes.sent;
  }

  arrived(length: number, nowNs: number): void {
    const before = this.#bytes.arrived;
    this.#bytes.arrived += length;
    this.serving =
      this.#pending.find(({ requestEnd }) => requestEnd > before)?.call ?? this.serving;
    for (const { call, requestEnd } of this.#pending)
      if (requestEnd <= this.#bytes.arrived) call.arrivedNs ??= nowNs;
  }

  /** The call that has sent the byte before this offset. */
  callAt(endOffset: number): TracedCall | undefined {
    return this.#pending.find(({ requestEnd }) => requestEnd >= endOffset)?.call;
  }

  /** A caller that reads the protocol may name the `last` call that these bytes answer. */
  answered(bytes: Uint8Array, nowNs: number, last?: TracedCall): void {
    const unanswered = this.#pending.filter(({ replyStart }) => replyStart === undefined);
    const count = last === undefined ? 1 : unanswered.findIndex(({ call }) => call === last) + 1;
    for (const pending of unanswered.slice(0, count)) {
      if (pending.call.arrivedNs === undefined) continue;
      pending.replyStart = this.#bytes.answered;
      pending.call.answeredNs = nowNs;
      pending.call.reply = count === 1 ? replyWords(bytes) : undefined;
    }
    this.sentMore(bytes.length);
  }

  /** Bytes of the accepting end that begin no reply. */
  sentMore(length: number): void {
    this.#bytes.answered += length;
  }

  received(length: number, nowNs: number): void {
    this.#bytes.received += length;
    while ((this.#pending[0]?.replyStart ?? Infinity) < this.#bytes.received) {
      this.replied = this.#pending.shift()!.call;
      this.replied.end = 'replied';
      this.replied.endedNs = nowNs;
    }
  }

  /** The calls stay pending: a request may still arrive, and be answered in vain. */
  ended(end: ActionCall['end'], nowNs: number): void {
    for (const { call } of this.#pending.filter((each) => each.call.end === 'open')) {
      call.end = end;
      call.endedNs = nowNs;
    }
  }
}
