/**
 * Explains an edge of a dependency cycle in a sentence, by the appends and reads that cause it. An
 * edge A → B is ww if B overwrote A's write, wr if B read it, and rw (an anti-dependency) if B
 * overwrote what A read.
 *
 * Transactions, keys and mops (micro-operations: single reads and writes) are numbers that index
 * the columns of `Transactions`. An item is the number of one value of one key. For an append,
 * `mopAt` is the appended item.
 */
import type { DependencyEvidence } from '../cycle-finding.ts';
import { kinds } from '../cycles/graph.ts';
import type { TransactionFormatter } from '../findings.ts';
import { lastItem, mopKinds, type Transactions } from '../transactions.ts';
import type { VersionOrders } from './version-orders.ts';

export function listDependencyEvidence(
  txns: Transactions,
  orders: VersionOrders,
  words: TransactionFormatter,
): (from: number, to: number, kind: number) => DependencyEvidence {
  const positionOf = versionPositions(txns, orders);
  return (from, to, kind) => {
    if (kind === kinds.wr) return readFrom(txns, words, from, to);
    return kind === kinds.ww
      ? overwritten(txns, words, positionOf, from, to)
      : missed(txns, words, positionOf, from, to);
  };
}

/** The position of an item in the order of its key, from 0; infinite if no read shows it. */
const versionPositions =
  ({ itemKeys, mopAt, mopLength, found }: Transactions, { longest }: VersionOrders) =>
  (item: number): number => {
    const mop = longest[itemKeys[item]!]!;
    if (mop < 0) return Number.POSITIVE_INFINITY;
    const position = found.subarray(mopAt[mop], mopAt[mop]! + mopLength[mop]!).indexOf(item);
    return position < 0 ? Number.POSITIVE_INFINITY : position;
  };

function mopsOf(txns: Transactions, transaction: number, kind: number): number[] {
  const begin = txns.first[transaction]!;
  const end = txns.first[transaction + 1]!;
  return Array.from({ length: end - begin }, (_, i) => begin + i).filter(
    (mop) => txns.mopKind[mop] === kind,
  );
}

function readFrom(
  txns: Transactions,
  words: TransactionFormatter,
  from: number,
  to: number,
): DependencyEvidence {
  const mop = mopsOf(txns, to, mopKinds.read).find((mop) => {
    const last = lastItem(txns, mop);
    return last >= 0 && txns.writer[last] === from;
  })!;
  const key = words.key(txns.mopKey[mop]!);
  const value = words.value(lastItem(txns, mop));
  return {
    key,
    values: [value],
    description: `${words.name(to)} read ${value} of key ${key}, which ${words.name(from)} appended`,
  };
}

type PositionOf = (item: number) => number;

/** Explains a ww edge by the closest pair of appends that the two transactions made to one key. */
function overwritten(
  txns: Transactions,
  words: TransactionFormatter,
  positionOf: PositionOf,
  from: number,
  to: number,
) {
  let best: { earlier: number; later: number; distance: number } | undefined;
  for (const a of mopsOf(txns, from, mopKinds.write))
    for (const b of mopsOf(txns, to, mopKinds.write)) {
      if (txns.mopKey[a] !== txns.mopKey[b]) continue;
      const earlier = txns.mopAt[a]!;
      const later = txns.mopAt[b]!;
      const distance = positionOf(later) - positionOf(earlier);
      if (distance > 0 && (best === undefined || distance < best.distance))
        best = { earlier, later, distance };
    }
  const { earlier, later } = best!;
  const key = words.key(txns.itemKeys[later]!);
  return {
    key,
    values: [words.value(earlier), words.value(later)],
    description: `${words.name(to)} appended ${words.value(later)} to key ${key} after ${words.name(from)} had appended ${words.value(earlier)}`,
  };
}

/** Explains an rw edge by a read of `from` and the nearest append of `to` that it lacks. */
function missed(
  txns: Transactions,
  words: TransactionFormatter,
  positionOf: PositionOf,
  from: number,
  to: number,
) {
  let best: { read: number; later: number; distance: number } | undefined;
  for (const read of mopsOf(txns, from, mopKinds.read))
    for (const b of mopsOf(txns, to, mopKinds.write)) {
      if (txns.mopKey[read] !== txns.mopKey[b]) continue;
      const later = txns.mopAt[b]!;
      // A read of length n shows positions below n, so it lacks the append if this is not negative.
      const distance = positionOf(later) - txns.mopLength[read]!;
      if (distance >= 0 && (best === undefined || distance < best.distance))
        best = { read, later, distance };
    }
  const { read, later } = best!;
  const key = words.key(txns.mopKey[read]!);
  return {
    key,
    values: [words.found(read), words.value(later)],
    ...(positionOf(later) === Number.POSITIVE_INFINITY && { neverRead: true as const }),
    description: `${words.name(from)} read ${words.found(read)} of key ${key}, without ${words.value(later)}, which ${words.name(to)} appended`,
  };
}
