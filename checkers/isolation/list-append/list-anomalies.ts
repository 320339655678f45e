/**
 * Anomalies of list-append that reads prove without a cycle (Elle §4.3, §6.1), in addition to those
 * of any kind of reads.
 *
 *     duplicate-elements    T1: read x → [1, 1]
 *     incompatible-order    T1: read x → [1, 2]             T2: read x → [2]
 *                           T1: append x 1, append x 2      T2: read x → [2], without 1
 *     dirty-update          T1: append x 1, failed          T2: append x 2      T3: read x → [1, 2]
 *
 * Transactions, keys and mops (micro-operations: single reads and writes) are numbers that index
 * the columns of `Transactions`. An item is the number of one value of one key. A read's items are
 * `mopLength` elements of `txns.found`, from `mopAt`. `longest` is each key's longest read, and a
 * key is `broken` if its reads contradict each other. `known` is 1 for each transaction that is
 * known to have happened.
 */
import type { Meter } from '../../meter.ts';
import type { SimpleAnomalies, TransactionFormatter } from '../findings.ts';
import { outcomeCodes, transactionOf, type Transactions } from '../transactions.ts';
import { findBadReads, writeNeighbours } from '../bad-reads.ts';
import type { VersionOrders } from './version-orders.ts';

/**
 * `earlierMop` gives, for each micro-operation (mop), its transaction's previous one on that key.
 */
export function findListAnomalies(
  txns: Transactions,
  orders: VersionOrders,
  earlierMop: Int32Array,
  words: TransactionFormatter,
  anomalies: SimpleAnomalies,
  meter: Meter,
): void {
  // By item, the next and the previous append of the same transaction to the same key.
  const { later, earlier } = writeNeighbours(txns, earlierMop);
  const { name, key, found } = words;
  const read = (mop: number) => `read ${found(mop)} of key ${key(txns.mopKey[mop]!)}`;
  for (const mop of orders.duplicated) {
    const t = transactionOf(txns, mop);
    anomalies.add('duplicate-elements', [t], () => `${name(t)} ${read(mop)}: an element twice`);
  }
  for (const mop of orders.incompatible) {
    const longestRead = orders.longest[txns.mopKey[mop]!]!;
    const t = transactionOf(txns, mop);
    const other = transactionOf(txns, longestRead);
    anomalies.add('incompatible-order', [t, other], () =>
      describeFork(txns, words, mop, longestRead),
    );
  }
  findBadReads(txns, orders.reads, later, words, anomalies, meter);
  findReorderedAppends(txns, orders, earlier, words, anomalies, meter);
  findDirtyUpdates(txns, orders, words, anomalies);
}

/**
 * Describes where two reads of a list diverge, and which transactions appended the elements there.
 */
function describeFork(
  txns: Transactions,
  { name, key, value }: TransactionFormatter,
  one: number,
  other: number,
): string {
  const itemOf = (mop: number, index: number) => txns.found[txns.mopAt[mop]! + index]!;
  let index = 0;
  while (index < txns.mopLength[one]! - 1 && itemOf(one, index) === itemOf(other, index)) index++;
  const oneWriter = txns.writer[itemOf(one, index)]!;
  const otherWriter = txns.writer[itemOf(other, index)]!;
  const branch = (mop: number, writer: number) =>
    `${name(transactionOf(txns, mop))} read ${value(itemOf(mop, index))}${writer < 0 ? '' : ` (appended by ${name(writer)})`}`;
  const wereConcurrent =
    oneWriter >= 0 &&
    otherWriter >= 0 &&
    oneWriter !== otherWriter &&
    txns.invoke[oneWriter]! < txns.complete[otherWriter]! &&
    txns.invoke[otherWriter]! < txns.complete[oneWriter]!;
  const where = index === 0 ? 'at its first element' : `after ${value(itemOf(one, index - 1))}`;
  return `key ${key(txns.mopKey[one]!)} forks ${where}, where ${branch(one, oneWriter)} and ${branch(other, otherWriter)}${wereConcurrent ? '; the two appends were concurrent' : ''}`;
}

/** Reports reads that show an element without, or before, an earlier append of the same writer. */
function findReorderedAppends(
  txns: Transactions,
  { longest, broken, known }: VersionOrders,
  earlier: Int32Array,
  { name, key, value, found }: TransactionFormatter,
  anomalies: SimpleAnomalies,
  meter: Meter,
): void {
  const shown = new Uint8Array(txns.itemCount);
  const report = (mop: number, item: number, before: number): void => {
    const reader = transactionOf(txns, mop);
    const writer = txns.writer[item]!;
    anomalies.add(
      'incompatible-order',
      [reader, writer],
      () =>
        `${name(reader)} read ${found(mop)} of key ${key(txns.mopKey[mop]!)}, where ${value(before)} does not come before ${value(item)}, though ${name(writer)} appended it before`,
    );
  };
  for (let k = 0; k < longest.length; k++) {
    const mop = longest[k]!;
    if (mop < 0 || broken[k] === 1) continue;
    meter.step(txns.mopLength[mop]);
    for (let i = txns.mopAt[mop]!; i < txns.mopAt[mop]! + txns.mopLength[mop]!; i++) {
      const item = txns.found[i]!;
      shown[item] = 1;
      const before = earlier[item]!;
      if (before < 0 || shown[before] === 1) continue;
      if (known[txns.writer[item]!] !== 0) report(mop, item, before);
    }
  }
}

/** Reports a committed append that follows a failed one in its list, and so builds on it. */
function findDirtyUpdates(
  txns: Transactions,
  { longest, broken, known }: VersionOrders,
  { name, key, value }: TransactionFormatter,
  anomalies: SimpleAnomalies,
): void {
  if (!txns.outcome.includes(outcomeCodes.fail)) return;
  for (let k = 0; k < longest.length; k++) {
    const mop = longest[k]!;
    if (mop < 0 || broken[k] === 1) continue;
    // The latest item of a failed transaction that is not reported yet, or -1.
    let dirty = -1;
    for (let i = txns.mopAt[mop]!; i < txns.mopAt[mop]! + txns.mopLength[mop]!; i++) {
      const item = txns.found[i]!;
      const writer = txns.writer[item]!;
      if (writer >= 0 && txns.outcome[writer] === outcomeCodes.fail) dirty = item;
      else if (dirty >= 0 && writer >= 0 && known[writer] === 1) {
        const failed = txns.writer[dirty]!;
        const from = dirty;
        anomalies.add(
          'dirty-update',
          [writer, failed],
          () =>
            `${name(writer)} appended ${value(item)} to key ${key(k)} after ${value(from)}, which ${name(failed)} failed to append`,
        );
        dirty = -1;
      }
    }
  }
}
