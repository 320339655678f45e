/**
 * A touch summarises one transaction's accesses to one key: the version that it `met` first and the
 * version that it `left` (Elle §4.3).
 *
 *     read x → 1, write x 2, write x 3      met 1, left 3; 2 was never there for others
 *     write x 2, write x 3                  met 3, left 3: what was there before is not known
 *     read x → nothing                      met and left the version before all writes
 *     read x → 1, read x → 2                met and left 1, because it wrote nothing
 *
 * Versions are the last writes of transactions that are known to have happened; their numbers are
 * those of their items, and the version before all writes of key k has the number `itemCount + k`.
 * A touch is left out if it shows a write that did not happen, or one that the same transaction
 * overwrote, because such a write is in no order of versions.
 *
 * Transactions, keys and mops (micro-operations: single reads and writes) are numbers that index
 * the columns of `Transactions`. An item is the number of one value of one key. A `silent` mop is
 * a read whose result never arrived. `known` is 1 for each transaction that is known to have
 * happened.
 */
import type { Meter } from '../../meter.ts';
import { lastItem, mopKinds, type Transactions } from '../transactions.ts';

/** Parallel arrays with one element for each touch, except for `isVersion`. */
export interface Touches {
  /** 1 for an item that is a version. */
  readonly isVersion: Uint8Array;
  readonly transaction: Int32Array;
  readonly key: Int32Array;
  readonly met: Int32Array;
  readonly left: Int32Array;
}

/**
 * Returns 1 for each item that is a version. `later` maps an item to the next one that the same
 * transaction wrote to the same key, or -1.
 */
export function versionsAmong(
  { itemCount, writer }: Transactions,
  known: Uint8Array,
  later: Int32Array,
): Uint8Array {
  const isVersion = new Uint8Array(itemCount);
  for (let item = 0; item < itemCount; item++)
    isVersion[item] = writer[item]! >= 0 && known[writer[item]!] === 1 && later[item]! < 0 ? 1 : 0;
  return isVersion;
}

/** Returns one touch for each transaction and key, in the order of the transactions. */
export function touchesOf(
  txns: Transactions,
  known: Uint8Array,
  isVersion: Uint8Array,
  meter: Meter,
): Touches {
  const { count, first, mopKind, mopKey, mopAt, itemCount, keyNames } = txns;
  const capacity = mopKind.length;
  meter.take(capacity * 16);
  const transaction = new Int32Array(capacity);
  const key = new Int32Array(capacity);
  const met = new Int32Array(capacity);
  const left = new Int32Array(capacity);
  let size = 0;
  // By key, the index of its latest touch. An index below `begin` is of an earlier transaction.
  const touched = new Int32Array(keyNames.length).fill(-1);
  const stateOf = (mop: number) => {
    const item = mopKind[mop] === mopKinds.write ? mopAt[mop]! : lastItem(txns, mop);
    return item < 0 ? itemCount + mopKey[mop]! : item;
  };
  for (let t = 0; t < count; t++) {
    if (known[t] === 0) continue;
    const begin = size;
    for (let mop = first[t]!; mop < first[t + 1]!; mop++) {
      if (mopKind[mop] === mopKinds.silent) continue;
      const k = mopKey[mop]!;
      const writes = mopKind[mop] === mopKinds.write;
      const state = stateOf(mop);
      if (touched[k]! < begin) {
        touched[k] = size;
        transaction[size] = t;
        key[size] = k;
        met[size] = writes ? unknownYet : state;
        left[size++] = state;
      } else if (writes) {
        left[touched[k]!] = state;
      }
    }
    for (let i = begin; i < size; i++) if (met[i] === unknownYet) met[i] = left[i]!;
    meter.step(first[t + 1]! - first[t]!);
  }
  return {
    isVersion,
    transaction: transaction.subarray(0, size),
    key: key.subarray(0, size),
    met: met.subarray(0, size),
    left: left.subarray(0, size),
  };
}

/** Marks `met` of a touch that begins with a write, until the transaction's last write is known. */
const unknownYet = -1;
