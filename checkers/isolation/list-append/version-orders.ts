/**
 * Derives the order of each key's versions from its reads. A read of a list shows everything that
 * was appended before it, in order, so the longest read gives the order and every other read must
 * be a prefix of it (Kingsbury & Alvaro, *Elle*, VLDB 2020, §4.2.3: traceability).
 *
 *     read x → [1, 2, 3]     order of x: 1, 2, 3
 *     read x → [1, 2]        a prefix: it saw version 2, which 3 overwrote
 *     read x → [1, 3]        not a prefix: incompatible-order; the order of x is not used
 *     append x 4             was not read: it comes after 3
 *
 * Reads count only if their transaction happened: it was `ok`, or a read that counts shows one of
 * its writes.
 *
 * Transactions, keys and mops (micro-operations: single reads and writes) are numbers that index
 * the columns of `Transactions`. An item is the number of one value of one key. A read's items are
 * `mopLength` elements of `txns.found`, from `mopAt`. The outcome `info` means that it is unknown
 * whether the transaction happened. `meter` counts work and bytes of memory, and throws when the
 * check's budget is spent.
 */
import {
  mopKinds,
  outcomeCodes,
  type Reads,
  knownReadsOf,
  type Transactions,
} from '../transactions.ts';
import type { Meter } from '../../meter.ts';

export interface VersionOrders {
  /** 1 for a transaction that is known to have happened. */
  readonly known: Uint8Array;
  readonly reads: Reads;
  /** The mop with the longest read of each key; -1 if no read counts. */
  readonly longest: Int32Array;
  /** 1 for a key whose reads contradict one another, or themselves: it has no order. */
  readonly broken: Uint8Array;
  /** Reads that are not a prefix of the longest, and reads with a duplicate item. */
  readonly incompatible: readonly number[];
  readonly duplicated: readonly number[];
}

export function versionOrders(txns: Transactions, meter: Meter): VersionOrders {
  const known = new Uint8Array(txns.count);
  for (let t = 0; t < txns.count; t++) known[t] = txns.outcome[t] === outcomeCodes.ok ? 1 : 0;
  return ordersFrom(txns, known, meter);
}

/** Extends the set of known transactions, and starts again if a new one had reads itself. */
function ordersFrom(txns: Transactions, known: Uint8Array, meter: Meter): VersionOrders {
  let reads = knownReadsOf(txns, known, meter);
  let longest = longestReads(txns, reads);
  while (markWritersKnown(txns, longest, known)) {
    reads = knownReadsOf(txns, known, meter);
    longest = longestReads(txns, reads);
  }
  const broken = new Uint8Array(txns.keyNames.length);
  const incompatible: number[] = [];
  const duplicated: number[] = [];
  const seen = new Int32Array(txns.itemCount).fill(-1);
  const checkDuplicates = (mop: number) => {
    if (!hasDuplicate(txns, mop, seen)) return;
    duplicated.push(mop);
    broken[txns.mopKey[mop]!] = 1;
  };
  for (const mop of longest) if (mop >= 0) checkDuplicates(mop);
  for (let read = 0; read < reads.count; read++) {
    const mop = reads.mop[read]!;
    const longestRead = longest[txns.mopKey[mop]!]!;
    meter.step(txns.mopLength[mop]);
    if (mop === longestRead || isPrefix(txns, mop, longestRead)) continue;
    incompatible.push(mop);
    broken[txns.mopKey[mop]!] = 1;
    checkDuplicates(mop);
  }
  // Incompatible reads still prove that their values were written.
  if (markWritersKnown(txns, incompatible, known)) return ordersFrom(txns, known, meter);
  return { known, reads, longest, broken, incompatible, duplicated };
}

function longestReads({ mopKey, mopLength, keyNames }: Transactions, reads: Reads): Int32Array {
  const longest = new Int32Array(keyNames.length).fill(-1);
  for (let read = 0; read < reads.count; read++) {
    const mop = reads.mop[read]!;
    const best = longest[mopKey[mop]!]!;
    if (best < 0 || mopLength[mop]! > mopLength[best]!) longest[mopKey[mop]!] = mop;
  }
  return longest;
}

/**
 * Marks the writers that these reads show as `known`. Returns whether a newly known transaction has
 * reads of its own, which then count too.
 */
function markWritersKnown(txns: Transactions, mops: Iterable<number>, known: Uint8Array): boolean {
  let hasNewReads = false;
  for (const mop of mops) {
    const length = mop < 0 ? 0 : txns.mopLength[mop]!;
    for (let i = 0; i < length; i++) {
      const writer = txns.writer[txns.found[txns.mopAt[mop]! + i]!]!;
      if (writer < 0 || known[writer] === 1 || txns.outcome[writer] !== outcomeCodes.info) continue;
      known[writer] = 1;
      hasNewReads ||= txns.mopKind
        .subarray(txns.first[writer], txns.first[writer + 1])
        .includes(mopKinds.read);
    }
  }
  return hasNewReads;
}

/** Compares from the end, where differences are most likely. */
function isPrefix({ mopAt, mopLength, found }: Transactions, mop: number, whole: number) {
  const start = mopAt[mop]!;
  const wholeStart = mopAt[whole]!;
  if (start === wholeStart) return true;
  for (let i = mopLength[mop]! - 1; i >= 0; i--)
    if (found[start + i] !== found[wholeStart + i]) return false;
  return true;
}

/** `seen`: the last read that contained each item. */
function hasDuplicate({ mopAt, mopLength, found }: Transactions, mop: number, seen: Int32Array) {
  let twice = false;
  for (let i = mopAt[mop]!; i < mopAt[mop]! + mopLength[mop]!; i++) {
    twice ||= seen[found[i]!] === mop;
    seen[found[i]!] = mop;
  }
  return twice;
}
