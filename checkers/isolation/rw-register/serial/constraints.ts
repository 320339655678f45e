/**
 * Precomputes the constraints for the search in `serial-order.ts`: what must precede each
 * transaction.
 *
 * A version is the last write of a transaction to a key, and has the number of its item. The
 * initial version of key k has the number `itemCount + k`.
 *
 * Transactions, keys and mops (micro-operations: single reads and writes) are numbers that index
 * the columns of `Transactions`. An item is the number of one value of one key. Times are
 * positions of entries in the history. To be "placed" is to be appended to the serial order.
 * `meter` counts work and bytes of memory, and throws when the check's budget is spent.
 */
import { variants } from '../../levels/anomalies.ts';
import type { Meter } from '../../../meter.ts';
import { earliestCommitsOf, inCommitOrder, latestCommitsOf } from '../../latest-commits.ts';
import { mopKinds, outcomeCodes, type Reads, type Transactions } from '../../transactions.ts';

export interface SerialOrderInput {
  readonly txns: Transactions;
  /** 1 for a transaction that is known to have happened. Only these are placed. */
  readonly known: Uint8Array;
  readonly reads: Reads;
  /** 1 for an item that is a version. */
  readonly isVersion: Uint8Array;
}

/** Several lists of numbers in one array. List i runs from `offsets[i]` to `offsets[i + 1]`. */
export interface PackedLists {
  readonly offsets: Int32Array;
  readonly members: Int32Array;
}

export interface OrderConstraints {
  /**
   * The transactions sorted by latest possible commit. `rank` is each one's index in that order.
   */
  readonly commitOrder: Int32Array;
  readonly rank: Int32Array;
  /** By transaction, the entry before which it had committed. */
  readonly latest: Int32Array;
  /** By transaction, the previous one of its client; empty if the order of clients is ignored. */
  readonly previous: Int32Array;
  /**
   * By version, the other transactions that read it. `readerSlot` maps the mop of a read to its
   * index in `members`.
   */
  readonly readers: PackedLists;
  readonly readerSlot: Int32Array;
  /** By transaction, the entry after which it committed. */
  readonly earliest: Int32Array;
  /** By version, the greatest `earliest` of its readers; -1 if real time is ignored. */
  readonly lastEarliest: Int32Array;
  readonly isRealtime: boolean;
  /** By transaction, those that must precede it, because a reader of both saw its write. */
  readonly forced: ReadonlyMap<number, readonly number[]>;
  /**
   * By key, the transactions that wrote a version, in the order of `commitOrder`. `writerSlot` is
   * each version's index in `members`.
   */
  readonly writers: PackedLists;
  readonly writerSlot: Int32Array;
}

/**
 * `variant` is an index into `variants`, and says what else the order must respect: nothing, client
 * order or real time.
 */
export function orderConstraintsOf(
  { txns, known, reads, isVersion }: SerialOrderInput,
  variant: number,
  meter: Meter,
): OrderConstraints {
  meter.room(txns.count * 20 + txns.itemCount * 16 + reads.count * 8);
  const latest = latestCommitsOf(txns, reads);
  const commitOrder = onlyKnown(inCommitOrder(latest), known);
  const rank = new Int32Array(txns.count);
  for (let i = 0; i < commitOrder.length; i++) rank[commitOrder[i]!] = i;
  const isRealtime = variants[variant] === '-realtime';
  const lastEarliest = new Int32Array(txns.itemCount).fill(-1);
  const earliest = earliestCommitsOf(txns, reads);
  if (isRealtime)
    for (let read = 0; read < reads.count; read++) {
      const item = reads.saw[read]!;
      const since = earliest[reads.transaction[read]!]!;
      if (item >= 0 && lastEarliest[item]! < since) lastEarliest[item] = since;
    }
  meter.step(txns.count + reads.count + txns.mopKind.length);
  return {
    commitOrder,
    rank,
    latest,
    previous: variants[variant] === '-process' ? previousOf(txns, known) : new Int32Array(0),
    ...readersOf(txns, reads),
    earliest,
    lastEarliest,
    isRealtime,
    forced: forcedOf(txns, reads, meter),
    ...writersOf(txns, commitOrder, isVersion),
  };
}

/** Filters the array in place. */
function onlyKnown(line: Int32Array, known: Uint8Array): Int32Array {
  let size = 0;
  for (let i = 0; i < line.length; i++) if (known[line[i]!] === 1) line[size++] = line[i]!;
  return line.subarray(0, size);
}

function previousOf({ count, process, outcome, processNames }: Transactions, known: Uint8Array) {
  const previous = new Int32Array(count).fill(-1);
  const last = new Int32Array(processNames.length).fill(-1);
  for (let t = 0; t < count; t++) {
    if (known[t] === 0) continue;
    previous[t] = last[process[t]!]!;
    if (outcome[t] === outcomeCodes.ok) last[process[t]!] = t;
  }
  return previous;
}

/**
 * If R reads x from T1 and y from T2, and T2 also wrote x, then T2 precedes T1 (Biswas & Enea,
 * OOPSLA 2019: read atomic).
 */
function forcedOf(txns: Transactions, { count, transaction, saw }: Reads, meter: Meter) {
  const { writer, itemKeys } = txns;
  const forced = new Map<number, number[]>();
  // Reads are grouped by transaction: those from `first` up to `end` have one reader.
  for (let first = 0, end = 0; first < count; first = end) {
    while (end < count && transaction[end] === transaction[first]) end++;
    if (end - first > readsMax) continue;
    const reader = transaction[first]!;
    meter.step(end - first);
    for (let a = first; a < end; a++) {
      const t1 = saw[a]! < 0 ? -1 : writer[saw[a]!]!;
      if (t1 < 0 || t1 === reader) continue;
      for (let b = first; b < end; b++) {
        const t2 = saw[b]! < 0 ? -1 : writer[saw[b]!]!;
        if (t2 < 0 || t2 === reader || t1 === t2 || !writes(txns, t2, itemKeys[saw[a]!]!)) continue;
        const before = forced.get(t1);
        if (before === undefined) forced.set(t1, [t2]);
        else before.push(t2);
      }
    }
  }
  return forced;
}

/**
 * `forcedOf` takes quadratic time, so it skips transactions with more reads than this. That is
 * safe, because its constraints only save the search some work.
 */
const readsMax = 32;

function writes({ first, mopKind, mopKey }: Transactions, t: number, key: number): boolean {
  for (let mop = first[t]!; mop < first[t + 1]!; mop++)
    if (mopKind[mop] === mopKinds.write && mopKey[mop] === key) return true;
  return false;
}

/**
 * Groups the reads by version with a counting sort. Reads of a transaction's own writes are left
 * out.
 */
function readersOf(
  { itemCount, keyNames, mopKey, writer }: Transactions,
  reads: Reads,
): Pick<OrderConstraints, 'readers' | 'readerSlot'> {
  const offsets = new Int32Array(itemCount + keyNames.length + 1);
  const versionOf = (read: number) =>
    reads.saw[read]! < 0 ? itemCount + mopKey[reads.mop[read]!]! : reads.saw[read]!;
  const isOwn = (read: number) =>
    reads.saw[read]! >= 0 && writer[reads.saw[read]!] === reads.transaction[read];
  for (let read = 0; read < reads.count; read++) if (!isOwn(read)) offsets[versionOf(read) + 1]!++;
  for (let i = 1; i < offsets.length; i++) offsets[i]! += offsets[i - 1]!;
  const next = offsets.slice(0, offsets.length - 1);
  const members = new Int32Array(offsets.at(-1)!);
  const readerSlot = new Int32Array(mopKey.length).fill(members.length);
  for (let read = 0; read < reads.count; read++) {
    if (isOwn(read)) continue;
    const slot = next[versionOf(read)]!++;
    members[slot] = reads.transaction[read]!;
    readerSlot[reads.mop[read]!] = slot;
  }
  return { readers: { offsets, members }, readerSlot };
}

/**
 * Groups the writers of versions by key with a counting sort, which keeps the order of
 * `commitOrder`.
 */
function writersOf(
  { first, itemCount, itemKeys, keyNames, mopKind, mopAt }: Transactions,
  line: Int32Array,
  isVersion: Uint8Array,
): Pick<OrderConstraints, 'writers' | 'writerSlot'> {
  const offsets = new Int32Array(keyNames.length + 1);
  for (let item = 0; item < itemCount; item++)
    if (isVersion[item] === 1) offsets[itemKeys[item]! + 1]!++;
  for (let key = 0; key < keyNames.length; key++) offsets[key + 1]! += offsets[key]!;
  const next = offsets.slice(0, keyNames.length);
  const members = new Int32Array(offsets[keyNames.length]!);
  const writerSlot = new Int32Array(itemCount);
  for (const t of line)
    for (let mop = first[t]!; mop < first[t + 1]!; mop++) {
      const item = mopAt[mop]!;
      if (mopKind[mop] !== mopKinds.write || isVersion[item] === 0) continue;
      writerSlot[item] = next[itemKeys[item]!]!++;
      members[writerSlot[item]] = t;
    }
  return { writers: { offsets, members }, writerSlot };
}
