/**
 * A history of transactions as columns: typed arrays that refer to everything by number.
 * Transactions are numbered in the order of their invocations, their micro-operations (*mops*) in
 * the order of the transactions, and values of keys are items.
 *
 *     T0: append x 1, read y → [7, 8]     first = [0, 2, …]
 *
 *     mop           kind     key   at                       length
 *     append x 1    write    x     the item (x, 1)          -
 *     read y        read     y     where its items begin    2
 *
 * A read without a result, as in a transaction with an unknown outcome, is `silent`. A read of a
 * register has one item, or none if it found nothing. A transaction takes a few hundred bytes.
 *
 * An item is the number of one value of one key. The outcome `info` means that it is unknown
 * whether the transaction happened. `known` is 1 for each transaction that is known to have
 * happened. `meter` counts work and bytes of memory, and throws when the check's budget is spent.
 */
import { firstWhere } from '../../src/core/data/sorted.ts';
import type { Atom } from '../linearizability/models/values.ts';
import { indexAt } from '../../src/core/history/entry-columns.ts';
import type { ProcessId } from '../../src/core/history/entry.ts';
import type { Meter } from '../meter.ts';

export interface Transactions {
  readonly count: number;
  readonly outcome: Uint8Array;
  /** Each transaction's client, as an index into `processNames`. */
  readonly process: Int32Array;
  readonly processNames: readonly ProcessId[];
  /** The positions of each transaction's entries; `complete` is -1 if there is no completion. */
  readonly invoke: Int32Array;
  readonly complete: Int32Array;
  /** Whether a completion before an invocation means that it came first in real time. */
  readonly hasRealTime: boolean;
  /** The index of an entry by its position; undefined if the two are equal (`indexAt`). */
  readonly index: Int32Array | undefined;
  /** The first mop of each transaction, with one more element for the end. */
  readonly first: Int32Array;
  /** By mop: the four columns of the table above. A read's `mopAt` is an index into `found`. */
  readonly mopKind: Uint8Array;
  readonly mopKey: Int32Array;
  readonly mopAt: Int32Array;
  readonly mopLength: Int32Array;
  /**
   * The results of reads; several reads may share a position, or start at the same one.
   */
  readonly found: Int32Array;
  readonly keyNames: readonly Atom[];
  readonly itemCount: number;
  readonly itemValue: (item: number) => Atom;
  readonly itemKeys: Int32Array;
  /** The mop that wrote an item, and its transaction; -1 for an item without a write. */
  readonly writerMop: Int32Array;
  readonly writer: Int32Array;
}

export const outcomeCodes = { ok: 0, fail: 1, info: 2 } as const;
export const mopKinds = { write: 0, read: 1, silent: 2 } as const;

/** The reads of the transactions that are known to have happened, as parallel arrays. */
export interface Reads {
  readonly count: number;
  readonly mop: Int32Array;
  readonly transaction: Int32Array;
  /** The version that it saw: its last item; -1 if it found nothing. */
  readonly saw: Int32Array;
}

/** The reads of transactions that are `known` to have happened. */
export function knownReadsOf(txns: Transactions, known: Uint8Array, meter: Meter): Reads {
  const { first, mopKind } = txns;
  let count = 0;
  for (let mop = 0; mop < mopKind.length; mop++) count += mopKind[mop] === mopKinds.read ? 1 : 0;
  meter.take(count * 12);
  const reads = {
    mop: new Int32Array(count),
    transaction: new Int32Array(count),
    saw: new Int32Array(count),
  };
  let size = 0;
  for (let t = 0; t < txns.count; t++) {
    if (known[t] === 0) continue;
    for (let mop = first[t]!; mop < first[t + 1]!; mop++) {
      if (mopKind[mop] !== mopKinds.read) continue;
      reads.mop[size] = mop;
      reads.transaction[size] = t;
      reads.saw[size++] = lastItem(txns, mop);
    }
  }
  meter.step(mopKind.length);
  return { count: size, mop: reads.mop, transaction: reads.transaction, saw: reads.saw };
}

/** For each mop, the previous one of the same transaction and key; -1 if there is none. */
export function earlierMops(
  { count, first, mopKey, keyNames }: Transactions,
  meter: Meter,
): Int32Array {
  meter.take(mopKey.length * 4);
  const earlier = new Int32Array(mopKey.length);
  const last = new Int32Array(keyNames.length).fill(-1);
  for (let t = 0; t < count; t++)
    for (let mop = first[t]!; mop < first[t + 1]!; mop++) {
      const before = last[mopKey[mop]!]!;
      last[mopKey[mop]!] = mop;
      earlier[mop] = before >= first[t]! ? before : -1;
    }
  meter.step(mopKey.length);
  return earlier;
}

/** The version that a read saw: its last item; -1 if it found nothing. */
export const lastItem = ({ mopAt, mopLength, found }: Transactions, mop: number): number =>
  mopLength[mop] === 0 ? -1 : found[mopAt[mop]! + mopLength[mop]! - 1]!;

export const invocationOf = (txns: Transactions, transaction: number): number =>
  indexAt(txns, txns.invoke[transaction]!);

/** The index of the entry that completes it, if there is one. */
export function completionIndexOf(txns: Transactions, transaction: number): number | undefined {
  const completed = txns.complete[transaction]!;
  return completed < 0 ? undefined : indexAt(txns, completed);
}

export const transactionOf = ({ first, count }: Transactions, mop: number): number =>
  firstWhere(0, count, (t) => first[t + 1]! > mop);

/** Whether there is anything to check: a read that is known to have happened. */
export function somethingWasRead({ count, first, outcome, mopKind }: Transactions): boolean {
  for (let t = 0; t < count; t++)
    if (outcome[t] === outcomeCodes.ok)
      for (let mop = first[t]!; mop < first[t + 1]!; mop++)
        if (mopKind[mop] === mopKinds.read) return true;
  return false;
}
