/**
 * Cycles with exactly one anti-dependency (rw): an edge a → b of that kind and a path of the other
 * kinds from b back to a.
 *
 * Used only if the other edges alone have no cycle. They then have a topological order, so one
 * sweep computes reachability for 32 edges at once, one bit each. The most likely candidates are
 * checked first: edges that lead furthest back in time.
 *
 * Real time allows a shortcut, because moments form a chain: b reaches a through a moment exactly
 * if the earliest moment reachable from b is no later than the latest one that reaches a. Two
 * sweeps decide this for all edges.
 *
 * Moments are helper nodes that stand for points in real time. They are numbered after the
 * transactions. `part` is a subgraph, and `part.names` maps its nodes to their numbers in the
 * whole graph. The edges of a node run from `offsets[node]` to `offsets[node + 1]`. Kinds of edge
 * are bits, and a mask is a set of them. `meter` counts work and bytes of memory, and throws when
 * the check's budget is spent.
 */
import type { Meter } from '../../meter.ts';
import type { Components } from './components.ts';
import { kinds, type Subgraph } from './graph.ts';
import type { Start } from './walks.ts';

/**
 * Returns some of the rw edges that have a path back over `mask` edges. `order` holds the
 * components over the `mask` edges.
 */
export function singles(part: Subgraph, mask: number, order: Components, meter: Meter): Start[] {
  // Components are numbered in reverse topological order.
  // A path back leads forward in that order, so the edge itself must lead backward.
  const leadsBack = ({ from, to }: Start) => order.of[to]! > order.of[from]!;
  const edges = rwEdges(part, meter).filter(leadsBack);
  const sweep = sweepOrder(order);
  // Bit i of `reach[node]` is set if the target of the batch's edge i has a path to the node.
  const reach = new Int32Array(part.nodes);
  for (let batchStart = 0; batchStart < edges.length; batchStart += 32) {
    const batch = edges.slice(batchStart, batchStart + 32);
    reach.fill(0);
    for (const [bit, { to }] of batch.entries()) reach[to]! |= 1 << bit;
    for (const node of sweep) {
      const bits = reach[node]!;
      if (bits === 0) continue;
      for (let edge = part.offsets[node]!; edge < part.offsets[node + 1]!; edge++)
        if ((part.kinds[edge]! & mask) !== 0) reach[part.targets[edge]!]! |= bits;
    }
    meter.step(part.nodes + part.targets.length);
    // An edge is on a cycle if its target reaches its source.
    const found = batch.filter(({ from }, bit) => (reach[from]! & (1 << bit)) !== 0);
    if (found.length > 0) return found;
  }
  return [];
}

/** Like `singles`, for paths back through a moment. Nodes from `transactions` up are moments. */
export function singlesInRealtime(
  part: Subgraph,
  mask: number,
  order: Components,
  transactions: number,
  meter: Meter,
): Start[] {
  // By node: the earliest moment that it reaches, and the latest moment that reaches it.
  const earliest = new Int32Array(part.nodes).fill(never);
  const latest = new Int32Array(part.nodes).fill(-1);
  const sweep = sweepOrder(order);
  meter.step(2 * (part.nodes + part.targets.length));
  for (const node of sweep) {
    if (part.names[node]! >= transactions) latest[node] = part.names[node]!;
    for (let edge = part.offsets[node]!; edge < part.offsets[node + 1]!; edge++) {
      const target = part.targets[edge]!;
      if ((part.kinds[edge]! & mask) !== 0 && latest[target]! < latest[node]!)
        latest[target] = latest[node]!;
    }
  }
  for (const node of sweep.toReversed()) {
    if (part.names[node]! >= transactions) earliest[node] = part.names[node]!;
    for (let edge = part.offsets[node]!; edge < part.offsets[node + 1]!; edge++) {
      const target = part.targets[edge]!;
      if ((part.kinds[edge]! & mask) !== 0 && earliest[target]! < earliest[node]!)
        earliest[node] = earliest[target]!;
    }
  }
  return rwEdges(part, meter).filter(({ from, to }) => earliest[to]! <= latest[from]!);
}

/** Later than every moment. */
const never = 2 ** 31 - 1;

/** The nodes in topological order: components are numbered in reverse, and each has one node. */
function sweepOrder({ count, of }: Components): Int32Array {
  const order = new Int32Array(count);
  for (let node = 0; node < of.length; node++) order[count - 1 - of[node]!] = node;
  return order;
}

/** Returns the rw edges, those that lead furthest back in invocation order first. */
function rwEdges(part: Subgraph, meter: Meter): Start[] {
  const edges: Start[] = [];
  for (let from = 0; from < part.nodes; from++)
    for (let edge = part.offsets[from]!; edge < part.offsets[from + 1]!; edge++)
      if (part.kinds[edge] === kinds.rw)
        edges.push({ from, to: part.targets[edge]!, kind: kinds.rw });
  meter.room(edges.length * 40);
  const back = ({ from, to }: Start) => part.names[to]! - part.names[from]!;
  return edges.toSorted((a, b) => back(a) - back(b));
}
