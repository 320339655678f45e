/**
 * A transaction must see its own operations on a register: a read returns what the transaction last
 * wrote or read there (the axiom INT).
 *
 *     write x 1, read x → 2                internal
 *     read x → 1, read x → 2               internal
 *     read x → 1, write x 1                future-read
 *
 * Transactions, keys and mops (micro-operations: single reads and writes) are numbers that index
 * the columns of `Transactions`. An item is the number of one value of one key. -1 stands for a
 * read that found nothing, and a `silent` mop is a read whose result never arrived.
 */
import type { SimpleAnomalies, TransactionFormatter } from '../findings.ts';
import type { SimpleAnomalyName } from '../levels/anomalies.ts';
import { lastItem, mopKinds, type Reads, type Transactions } from '../transactions.ts';

/**
 * `earlierMop` gives, for each micro-operation (mop), its transaction's previous one on that key.
 * `ownWriteUnseen` is the anomaly to report if a transaction misses its own write: levels that
 * require only that one sees one's own writes have a separate name for it.
 */
export function findInternalRegisterAnomalies(
  txns: Transactions,
  reads: Reads,
  earlierMop: Int32Array,
  { name, key, value, found }: TransactionFormatter,
  anomalies: SimpleAnomalies,
  ownWriteUnseen: SimpleAnomalyName = 'internal',
): void {
  const { mopKind, mopKey, mopAt, writer, writerMop } = txns;
  const stateAfter = (mop: number) =>
    mopKind[mop] === mopKinds.write ? mopAt[mop]! : lastItem(txns, mop);
  const reportFuture = (t: number, mop: number, item: number): void =>
    anomalies.add(
      'future-read',
      [t],
      () => `${name(t)} read ${value(item)} of key ${key(mopKey[mop]!)} before it wrote it`,
    );
  const reportUnseen = (anomaly: SimpleAnomalyName, t: number, mop: number): void =>
    anomalies.add(
      anomaly,
      [t],
      () =>
        `${name(t)} read ${found(mop)} of key ${key(mopKey[mop]!)}, which contradicts its own earlier reads or writes`,
    );
  for (let read = 0; read < reads.count; read++) {
    const mop = reads.mop[read]!;
    const t = reads.transaction[read]!;
    const item = reads.saw[read]!;
    if (item >= 0 && writer[item] === t && writerMop[item]! > mop) reportFuture(t, mop, item);
    let before = earlierMop[mop]!;
    while (before >= 0 && mopKind[before] === mopKinds.silent) before = earlierMop[before]!;
    if (before < 0 || stateAfter(before) === item) continue;
    reportUnseen(mopKind[before] === mopKinds.write ? ownWriteUnseen : 'internal', t, mop);
  }
}
