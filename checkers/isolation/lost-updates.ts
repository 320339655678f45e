/**
 * Finds lost updates (Adya 1999, §4.4.2; Berenson et al., SIGMOD 1995, P4): two transactions read
 * the same version of a key and then both wrote the key. In either order, the second overwrote a
 * version that it had not seen.
 *
 * Transactions, keys and mops (micro-operations: single reads and writes) are numbers that index
 * the columns of `Transactions`. An item is the number of one value of one key. A version is the
 * last item that a read returned. `known` is 1 for each transaction that is known to have
 * happened.
 */
import type { SimpleAnomalies, TransactionFormatter } from './findings.ts';
import { lastItem, mopKinds, type Transactions } from './transactions.ts';

/**
 * `earlierMop` gives, for each micro-operation (mop), its transaction's previous one on that key.
 */
export function findLostUpdates(
  txns: Transactions,
  known: Uint8Array,
  earlierMop: Int32Array,
  { name, key, value }: TransactionFormatter,
  anomalies: SimpleAnomalies,
): void {
  const { count, first, mopKind, mopKey, keyNames, itemCount } = txns;
  // For each version, the last transaction that read it and then wrote its key. The initial version
  // of key k has the index `itemCount + k`.
  const updater = new Int32Array(itemCount + keyNames.length).fill(-1);
  // Defined outside the loops: a closure inside them would allocate on every iteration.
  const report = (t: number, other: number, k: number, version: number): void =>
    anomalies.add('lost-update', [t, other], () => {
      const versionText = version < 0 ? 'no version' : `version ${value(version)}`;
      return `${name(other)} and ${name(t)} both read ${versionText} of key ${key(k)}, and both wrote to it`;
    });
  for (let t = 0; t < count; t++) {
    if (known[t] === 0) continue;
    for (let mop = first[t]!; mop < first[t + 1]!; mop++) {
      if (earlierMop[mop]! < 0 || mopKind[mop] !== mopKinds.write) continue;
      const read = firstRead(txns, earlierMop, mop);
      if (read < 0) continue;
      const version = lastItem(txns, read);
      const k = mopKey[mop]!;
      const slot = version < 0 ? itemCount + k : version;
      const other = updater[slot]!;
      updater[slot] = t;
      if (other >= 0 && other !== t) report(t, other, k, version);
    }
  }
}

/** Returns the transaction's first read of the key if `write` is its first write to it, else -1. */
function firstRead({ mopKind }: Transactions, earlierMop: Int32Array, write: number): number {
  let first = -1;
  for (let mop = earlierMop[write]!; mop >= 0; mop = earlierMop[mop]!) {
    if (mopKind[mop] === mopKinds.write) return -1;
    if (mopKind[mop] === mopKinds.read) first = mop;
  }
  return first;
}
