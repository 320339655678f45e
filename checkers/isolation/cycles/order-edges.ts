/**
 * Adds edges for the order of entries: between the transactions of one client, and from each
 * transaction to those that began after it completed.
 *
 * One edge for each pair would make *completed before* quadratic. A chain of helper nodes, called
 * moments, takes linear space instead:
 *
 *     T0 ├──┤                T0 → m0 → T1, T2     a moment stands between the completions
 *     T1      ├───────┤      T1, T2 → m1 → T3     before it and the invocations after it
 *     T2       ├──┤
 *     T3               ├─┤
 *
 * A transaction reaches another through moments exactly if it completed before the other began,
 * regardless of concurrency. A transaction without a known end never completed, but began after
 * others.
 *
 * Transactions are numbered in the order of their invocations. `invoke` and `complete` are the
 * positions of their entries in the history. `known` is 1 for each transaction that is known to
 * have happened.
 */
import type { Meter } from '../../meter.ts';
import { outcomeCodes, type Transactions } from '../transactions.ts';
import { type EdgeList, kinds } from './graph.ts';

/** Adds an edge between a client's consecutive transactions that are `known` to have happened. */
export function addProcessEdges(txns: Transactions, known: Uint8Array, edges: EdgeList): void {
  // By client, its latest transaction that completed with `ok`.
  const last = new Int32Array(txns.processNames.length).fill(-1);
  for (let t = 0; t < txns.count; t++) {
    if (known[t] === 0) continue;
    const process = txns.process[t]!;
    if (last[process]! >= 0) edges.add(last[process]!, t, kinds.process);
    if (txns.outcome[t] === outcomeCodes.ok) last[process] = t;
  }
}

/** Adds the moments as nodes after the transactions, and returns the number of all nodes. */
export function addRealtimeEdges(
  txns: Transactions,
  known: Uint8Array,
  edges: EdgeList,
  meter: Meter,
): number {
  const completedAtPlusOne = completionsAt(txns, known, meter);
  // The latest moment. Moments are numbered from `txns.count`, so there is none yet.
  let moment = txns.count - 1;
  let entry = 0;
  // A transaction that begins before any other has completed has no moment before it.
  for (let t = 0; t < txns.count; t++) {
    if (known[t] === 0) continue;
    // All completions since the previous invocation lead to one new moment, which is chained to the
    // moment before it.
    let needsMoment = true;
    for (; entry < txns.invoke[t]!; entry++) {
      const completed = completedAtPlusOne[entry]! - 1;
      if (completed < 0) continue;
      if (needsMoment) moment++;
      if (needsMoment && moment > txns.count) edges.add(moment - 1, moment, kinds.realtime);
      needsMoment = false;
      edges.add(completed, moment, kinds.realtime);
    }
    if (moment >= txns.count) edges.add(moment, t, kinds.realtime);
  }
  meter.step(2 * txns.count);
  return moment + 1;
}

/**
 * For each entry up to the last invocation, the known transaction that it completes, plus one; 0 if
 * it completes none.
 */
function completionsAt(
  { count, invoke, complete, outcome }: Transactions,
  known: Uint8Array,
  meter: Meter,
): Int32Array {
  const entries = count === 0 ? 0 : invoke[count - 1]!;
  meter.room(entries * 4);
  const completes = new Int32Array(entries);
  for (let t = 0; t < count; t++)
    if (known[t] === 1 && outcome[t] === outcomeCodes.ok && complete[t]! < entries)
      completes[complete[t]!] = t + 1;
  return completes;
}
