/**
 * Verifies a serial order by executing its transactions one after the other: each must read what it
 * read in the history. The proof rests on this check alone, not on the search.
 */
import { variants } from '../../levels/anomalies.ts';
import { lastItem, mopKinds, outcomes, type Transactions } from '../../transactions.ts';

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
  const latest = new Int32Array(processNames.length).fill(-1);
  for (const t of order) {
    const client = process[t]!;
    if (outcome[t] === outcomes.ok && latest[client]! > t) return false;
    if (latest[client]! < t) latest[client] = t;
  }
  return true;
}

/** No transaction precedes one that had completed when it began. */
function respectsRealtime({ invoke, complete, outcome }: Transactions, order: Int32Array): boolean {
  let began = -1;
  for (const t of order) {
    if (outcome[t] === outcomes.ok && complete[t]! < began) return false;
    began = Math.max(began, invoke[t]!);
  }
  return true;
}
