/**
 * Verifies a serial order by executing its transactions one after the other: each must read what it
 * read in the history. The proof rests on this check alone, not on the search.
 *
 * Transactions are numbered in the order of their invocations. A mop (micro-operation) is one read
 * or write. A variant is the order that a level respects besides data dependencies, as an index
 * into `variants`: 0 for none, 1 for each client's order, 2 for real time too.
 */
import { variants } from '../../levels/anomalies.ts';
import { lastItem, mopKinds, outcomeCodes, type Transactions } from '../../transactions.ts';

/**
 * `order` must have all transactions that are `known` to have happened, and respect the order of
 * clients or real time if the variant does.
 */
export function isSerial(
  txns: Transactions,
  known: Uint8Array,
  order: Int32Array,
  variant: number,
): boolean {
  return (
    isComplete(known, order) &&
    readsMatch(txns, order) &&
    (variants[variant] !== '-process' || respectsClientOrder(txns, order)) &&
    (variants[variant] !== '-realtime' || respectsRealtime(txns, order))
  );
}

function isComplete(known: Uint8Array, order: Int32Array): boolean {
  const missing = known.slice();
  for (const t of order) {
    if (missing[t] !== 1) return false;
    missing[t] = 0;
  }
  return !missing.includes(1);
}

function readsMatch(txns: Transactions, order: Int32Array): boolean {
  const { first, mopKind, mopKey, mopAt, keyNames } = txns;
  // By key, the number of its current value; -1 until it is written.
  const state = new Int32Array(keyNames.length).fill(-1);
  for (const t of order)
    for (let mop = first[t]!; mop < first[t + 1]!; mop++) {
      if (mopKind[mop] === mopKinds.write) state[mopKey[mop]!] = mopAt[mop]!;
      else if (mopKind[mop] === mopKinds.read && lastItem(txns, mop) !== state[mopKey[mop]!])
        return false;
    }
  return true;
}

/** A completed transaction precedes the later ones of its client. */
function respectsClientOrder({ process, processNames, outcome }: Transactions, order: Int32Array) {
  // By client, its last-invoked transaction in the order so far.
  const latest = new Int32Array(processNames.length).fill(-1);
  for (const t of order) {
    const client = process[t]!;
    if (outcome[t] === outcomeCodes.ok && latest[client]! > t) return false;
    if (latest[client]! < t) latest[client] = t;
  }
  return true;
}

/** No transaction precedes one that had completed when it began. */
function respectsRealtime({ invoke, complete, outcome }: Transactions, order: Int32Array): boolean {
  let latestInvocation = -1;
  for (const t of order) {
    if (outcome[t] === outcomeCodes.ok && complete[t]! < latestInvocation) return false;
    latestInvocation = Math.max(latestInvocation, invoke[t]!);
  }
  return true;
}
