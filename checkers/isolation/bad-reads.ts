/**
 * Finds the reads that every level above read-uncommitted forbids (Adya 1999, §4.2).
 *
 *     G1a             T1: write x 1, failed           T2: read x → 1
 *     G1b             T1: write x 1, write x 2        T2: read x → 1
 *     thin-air-read   (no write of 7)                 T2: read x → 7
 *
 * Transactions, keys and mops (micro-operations: single reads and writes) are numbers that index
 * the columns of `Transactions`. An item is the number of one value of one key. `meter` counts
 * work and bytes of memory, and throws when the check's budget is spent.
 */
import type { SimpleAnomalies, TransactionFormatter } from './findings.ts';
import type { Meter } from '../meter.ts';
import { mopKinds, outcomeCodes, type Reads, type Transactions } from './transactions.ts';

/**
 * Adds these anomalies to `anomalies`. `later` maps an item to the next one that the same
 * transaction wrote to the same key, or -1. `words` formats names for the messages.
 */
export function findBadReads(
  txns: Transactions,
  reads: Reads,
  later: Int32Array,
  words: TransactionFormatter,
  anomalies: SimpleAnomalies,
  meter: Meter,
): void {
  findBadItems(txns, reads, words, anomalies, meter);
  findIntermediateReads(txns, reads, later, words, anomalies);
}

/** Reports reads of values that were never written, or whose write failed. */
function findBadItems(
  txns: Transactions,
  reads: Reads,
  { name, key, value, verb }: TransactionFormatter,
  anomalies: SimpleAnomalies,
  meter: Meter,
): void {
  const hasBadItem = keysWithBadItems(txns);
  if (!hasBadItem.includes(1)) return;
  for (let read = 0; read < reads.count; read++) {
    const mop = reads.mop[read]!;
    const t = reads.transaction[read]!;
    if (hasBadItem[txns.mopKey[mop]!] === 0) continue;
    const end = txns.mopAt[mop]! + txns.mopLength[mop]!;
    meter.step(txns.mopLength[mop]);
    for (let i = txns.mopAt[mop]!; i < end; i++) {
      const item = txns.found[i]!;
      if (!isBad(txns, item)) continue;
      const writer = txns.writer[item]!;
      const readText = `${name(t)} read ${value(item)} of key ${key(txns.mopKey[mop]!)}`;
      if (writer < 0)
        anomalies.add('thin-air-read', [t], () => `${readText}, which was never written`);
      else if (endedBefore(txns, t, writer))
        anomalies.add(
          'G1a',
          [t, writer],
          () => tooEarly(readText, name(writer), verb),
          fromTheFuture,
        );
      else
        anomalies.add(
          'G1a',
          [t, writer],
          () => `${readText}, which ${name(writer)} failed to ${verb}`,
        );
    }
  }
}

/** Whether the reader completed before the writer began, so that it cannot have seen the write. */
const endedBefore = (
  { hasRealTime, outcome, complete, invoke }: Transactions,
  reader: number,
  writer: number,
): boolean =>
  hasRealTime && outcome[reader] === outcomeCodes.ok && complete[reader]! < invoke[writer]!;

/**
 * Replaces the usual explanation of G1a or G1b if the read ended before the write began. The
 * anomaly keeps the name that Elle (Jepsen's checker) gives it, although that write cannot be the
 * value's source.
 */
const fromTheFuture = 'a read shows a value that was not written yet';

const tooEarly = (read: string, writer: string, verb: string): string =>
  `${read}, and ended before the only ${verb} of that value (${writer}) began; the data may be left from an earlier run`;

/** Returns 1 for each key that has a bad item, so that reads of other keys can be skipped. */
function keysWithBadItems(txns: Transactions): Uint8Array {
  const keys = new Uint8Array(txns.keyNames.length);
  for (let item = 0; item < txns.itemCount; item++)
    if (isBad(txns, item)) keys[txns.itemKeys[item]!] = 1;
  return keys;
}

/** Whether the item was never written, or only by a transaction that failed. */
const isBad = ({ writer, outcome }: Transactions, item: number): boolean =>
  writer[item]! < 0 || outcome[writer[item]!] === outcomeCodes.fail;

/** Reports G1b: reads of a version that its writer overwrote later in the same transaction. */
function findIntermediateReads(
  txns: Transactions,
  reads: Reads,
  later: Int32Array,
  { name, key, value, verb }: TransactionFormatter,
  anomalies: SimpleAnomalies,
): void {
  const report = (t: number, writer: number, item: number): void => {
    const isEarly = endedBefore(txns, t, writer);
    const describe = (): string => {
      const readText = `${name(t)} read key ${key(txns.itemKeys[item]!)} up to ${value(item)}`;
      return isEarly
        ? tooEarly(readText, name(writer), verb)
        : `${readText}, after which ${name(writer)} went on to ${verb} ${value(later[item]!)}`;
    };
    anomalies.add('G1b', [t, writer], describe, isEarly ? fromTheFuture : undefined);
  };
  for (let read = 0; read < reads.count; read++) {
    const item = reads.saw[read]!;
    if (item < 0 || later[item]! < 0) continue;
    const t = reads.transaction[read]!;
    const writer = txns.writer[item]!;
    if (writer !== t && txns.outcome[writer] !== outcomeCodes.fail) report(t, writer, item);
  }
}

/** For each item, the next and the previous write of its transaction to the same key, or -1. */
export interface WriteNeighbours {
  readonly later: Int32Array;
  readonly earlier: Int32Array;
}

/**
 * `earlierMop` gives, for each micro-operation (mop), its transaction's previous one on that key.
 */
export function writeNeighbours(
  { itemCount, mopKind, mopAt }: Transactions,
  earlierMop: Int32Array,
): WriteNeighbours {
  const later = new Int32Array(itemCount).fill(-1);
  const earlier = new Int32Array(itemCount).fill(-1);
  for (let mop = 0; mop < earlierMop.length; mop++) {
    if (earlierMop[mop]! < 0 || mopKind[mop] !== mopKinds.write) continue;
    let before = earlierMop[mop]!;
    while (before >= 0 && mopKind[before] !== mopKinds.write) before = earlierMop[before]!;
    if (before < 0) continue;
    later[mopAt[before]!] = mopAt[mop]!;
    earlier[mopAt[mop]!] = mopAt[before]!;
  }
  return { later, earlier };
}
