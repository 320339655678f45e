/**
 * Shortens a cycle to make it readable. The graph joins only neighbours in time or in a client's
 * order, so a cycle may pass through hundreds of transactions where one step says the same:
 *
 *     T6 → T9 → … → T3944 ─rw→ T6        T6 had completed before T3944 began ─rw→ T6
 *
 * The anomaly stays the same: all anti-dependencies are kept, and no new kind of order is used.
 */
import { outcomeCodes, type Transactions } from '../transactions.ts';
import { kinds } from './graph.ts';
import type { AnomalyCycle } from './search.ts';

/**
 * Replaces runs of steps by single edges of the order that the cycle's name ends with: real time,
 * or one client's order (`process`). A cycle that uses neither is returned as it is.
 */
export function withShortcuts(cycle: AnomalyCycle, txns: Transactions): AnomalyCycle {
  const order = (['realtime', 'process'] as const).find((each) => cycle.name.endsWith(each));
  if (order === undefined) return cycle;
  const precedes = (from: number, to: number): boolean =>
    txns.outcome[from] === outcomeCodes.ok &&
    (order === 'realtime'
      ? txns.complete[from]! < txns.invoke[to]!
      : txns.process[from] === txns.process[to] && from < to);
  // The positions of the transactions in the cycle. Higher nodes are helpers for real time.
  const positions = [...cycle.nodes.keys()].filter(
    (position) => cycle.nodes[position]! < txns.count,
  );
  const nodeAt = (step: number): number => cycle.nodes[positions[step % positions.length]!]!;
  const kindAt = (step: number): number => cycle.kinds[positions[step]!]!;
  const short = { nodes: [] as number[], kinds: [] as number[] };
  let work = 0;
  for (let step = 0; step < positions.length;) {
    let next = step + 1;
    // Jump to the furthest transaction that this one precedes, without passing an anti-dependency
    // (rw). The first edge is never replaced: the search began with it, and it gives the name.
    const mayShorten = step > 0 && work <= workMax;
    const end = mayShorten ? positions.length : step;
    for (
      let candidate = step;
      candidate < end && kindAt(candidate) !== kinds.rw;
      candidate++, work++
    )
      if (precedes(nodeAt(step), nodeAt(candidate + 1))) next = candidate + 1;
    short.nodes.push(nodeAt(step));
    short.kinds.push(next === step + 1 ? kindAt(step) : kinds[order]);
    step = next;
  }
  return { ...cycle, ...short };
}

/** Limits the search, which would take quadratic time on a cycle without shortcuts. */
const workMax = 5_000_000;
