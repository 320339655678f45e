/**
 * A transaction must see its own operations (Cerone, Bernardi & Gotsman, CONCUR 2015: the axiom
 * INT): a read of a list returns exactly the transaction's previous read of it, followed by its own
 * appends after that read.
 *
 *     read x → [1], append x 2, read x → [1, 2]     right
 *     append x 2, read x → [7, 2]                   right: what was there before is not known
 *     append x 2, read x → [2, 7]                   internal
 *     read x → [1], read x → [1, 7]                 internal
 *     read x → [2], append x 2                      future-read
 *
 * Transactions, keys and mops (micro-operations: single reads and writes) are numbers that index
 * the columns of `Transactions`. An item is the number of one value of one key. A read's items are
 * `mopLength` elements of `txns.found`, from `mopAt`. For an append, `mopAt` is the appended item.
 * `known` is 1 for each transaction that is known to have happened.
 */
import type { SimpleAnomalies, TransactionFormatter } from '../findings.ts';
import type { Meter } from '../../meter.ts';
import { mopKinds, type Transactions } from '../transactions.ts';

/**
 * `earlierMop` gives, for each micro-operation (mop), its transaction's previous one on that key.
 */
export function findInternalListAnomalies(
  txns: Transactions,
  known: Uint8Array,
  earlierMop: Int32Array,
  { name, key, found, value }: TransactionFormatter,
  anomalies: SimpleAnomalies,
  meter: Meter,
): void {
  const { count, first, mopKind, mopKey } = txns;
  const reportFuture = (t: number, mop: number, item: number): void =>
    anomalies.add(
      'future-read',
      [t],
      () => `${name(t)} read ${value(item)} of key ${key(mopKey[mop]!)} before it appended it`,
    );
  const reportInternal = (t: number, mop: number): void =>
    anomalies.add(
      'internal',
      [t],
      () =>
        `${name(t)} read ${found(mop)} of key ${key(mopKey[mop]!)}, which contradicts its own earlier reads or appends`,
    );
  for (let t = 0; t < count; t++) {
    if (known[t] === 0) continue;
    for (let mop = first[t]!; mop < first[t + 1]!; mop++) {
      const before = earlierMop[mop]!;
      if (before < 0) continue;
      // At an append, check whether a read since the previous append already showed a later one.
      if (mopKind[mop] === mopKinds.write)
        for (let read = before; read >= 0; read = earlierMop[read]!) {
          if (mopKind[read] === mopKinds.write) break;
          const future = mopKind[read] === mopKinds.read ? futureItemIn(txns, t, read) : -1;
          if (future >= 0) reportFuture(t, mop, future);
        }
      if (mopKind[mop] === mopKinds.read && !matchesOwnOperations(txns, earlierMop, mop, meter))
        reportInternal(t, mop);
    }
  }
}

/** Returns an item of the read that the same transaction appends only later, or -1. */
function futureItemIn(txns: Transactions, transaction: number, mop: number): number {
  const { mopAt, mopLength, found, writer, writerMop } = txns;
  for (let i = mopAt[mop]! + mopLength[mop]! - 1; i >= mopAt[mop]!; i--) {
    const item = found[i]!;
    if (writer[item] === transaction && writerMop[item]! > mop) return item;
  }
  return -1;
}

/** Compares a read, from its end, with the transaction's earlier operations on the key. */
function matchesOwnOperations(
  txns: Transactions,
  earlierMop: Int32Array,
  read: number,
  meter: Meter,
): boolean {
  const { mopKind, mopAt, mopLength, found } = txns;
  const begin = mopAt[read]!;
  let end = begin + mopLength[read]!;
  for (let mop = earlierMop[read]!; mop >= 0; mop = earlierMop[mop]!) {
    meter.step();
    if (mopKind[mop] === mopKinds.write) {
      // Each own append must be the last element that is not matched yet.
      if (end === begin) return false;
      end--;
      if (found[end] !== mopAt[mop]) return false;
    } else if (mopKind[mop] === mopKinds.read) {
      // What remains must equal the previous read.
      if (end - begin !== mopLength[mop]) return false;
      for (let i = 0; i < end - begin; i++)
        if (found[begin + i] !== found[mopAt[mop]! + i]) return false;
      return true;
    }
  }
  return true;
}
