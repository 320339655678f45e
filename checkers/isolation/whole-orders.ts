/**
 * Decides whether a level holds when the order of some versions is unobserved. Adya's levels ask
 * for *some* order of versions under which the dependencies have no forbidden cycle (Adya 1999,
 * §4.2), so finding one is a proof. The orders that are tried follow an order of transactions; if
 * none works, nothing is proven either way.
 *
 *     T1: append x 1, append y 1, read z → []
 *     T2: append x 2, append z 1, read y → []
 *
 * x is never read here. Whichever transaction appended to it first, the other one overwrote that
 * without having seen the first one's writes: that violates snapshot isolation, but the observed
 * edges have no cycle.
 *
 * A trial is one attempt with an assumed order. A variant is the order that a level respects
 * besides data dependencies, as an index into `variants`: 0 for none, 1 for each client's order, 2
 * for real time too. Moments are helper nodes that stand for points in real time. They are
 * numbered after the transactions.
 */
import { type Components, componentsOf } from './cycles/components.ts';
import { type Graph, withEdges } from './cycles/graph.ts';
import { type AnomalyCycle, orderMask } from './cycles/search.ts';
import { topologicalOrder } from './cycles/topological.ts';
import { type EarlierOf, swapper, swapsOf } from './swaps.ts';
import { variants } from './levels/anomalies.ts';
import type { Meter } from '../meter.ts';
import type { Reads, Transactions } from './transactions.ts';
import { inCommitOrder, latestCommitsOf } from './latest-commits.ts';

/** The observed order of versions, and functions that complete it. */
export interface PartialOrders {
  readonly reads: Reads;
  /**
   * Keys with two versions of unknown order, as far as that affects transactions on common cycles.
   */
  unordered(components: Components): readonly number[];
  /**
   * Whether a serial order of all transactions was found that also respects the order of clients or
   * real time, if the variant does. Absent where that is not searched for.
   */
  hasSerialOrder?(variant: number): boolean;
  /**
   * Whether every order of versions is known to violate the level; false if that could not be
   * shown.
   */
  isRefuted(): boolean;
  /** The graph with the order of versions that the level implies, which a proof needs. */
  implied(): Graph;
  /**
   * The result with versions of unknown order in the `order` of their writers; undefined if they
   * cannot have it.
   */
  tryOrder(order: Int32Array): OrderAttempt | undefined;
}

/** The cycles, and whether one is forbidden. */
export interface OrderAttempt {
  readonly isForbidden: boolean;
  readonly cycles: readonly AnomalyCycle[];
  readonly earlierOf: EarlierOf;
}

/**
 * The keys whose unseen order leaves it open whether a level holds; empty if that is decided.
 * `variant` is that of the level.
 */
export function openKeys(
  graph: Graph,
  txns: Transactions,
  variant: number,
  orders: PartialOrders,
  meter: Meter,
): readonly number[] {
  meter.stage('looking for a possible order of versions');
  const unordered = orders.unordered(componentsOf(graph, orderMask(variant), meter));
  if (unordered.length === 0) return [];
  // The cheapest proof is a serial order of all transactions. It can exist only if the graph is
  // acyclic.
  const isAcyclic = (each: number) =>
    componentsOf(graph, orderMask(each), meter).count === graph.nodes;
  if (strictestFirst(variant).some((each) => isAcyclic(each) && orders.hasSerialOrder?.(each)))
    return [];
  // Look for a refutation before the trials: it is cheaper, and failed trials prove nothing.
  if (orders.isRefuted()) return [];
  const implied = orders.implied();
  // Assume that versions follow a topological order of the transactions. If that gives a forbidden
  // cycle, swap some writers and try again.
  const priority = priorities(inCommitOrder(latestCommitsOf(txns, orders.reads)), graph.nodes);
  let trialsLeft = Math.ceil(edgesMax / (graph.targets.length + 1));
  for (const mask of strictestFirst(variant).map(orderMask)) {
    const repairs = swapper(meter);
    for (let count = 0; count < trialsMax && trialsLeft-- > 0; count++) {
      const constrained = withEdges(implied, repairs.made, meter);
      const components = componentsOf(constrained, mask, meter);
      const order = topologicalOrder(constrained, mask, components, priority, meter);
      const trial = orders.tryOrder(order.filter((node) => node < txns.count));
      if (trial === undefined) break;
      if (!trial.isForbidden) return [];
      const swaps = swapsOf(trial.cycles, implied, txns.count, trial.earlierOf);
      if (!repairs.repair(swaps, constrained, order)) break;
    }
  }
  return unordered;
}

/**
 * The variants to try: real time, then the level's own. Real time comes first because most
 * databases respect it, and it leaves the fewest choices.
 */
const strictestFirst = (variant: number): readonly number[] => [
  ...new Set([variants.length - 1, variant]),
];

/** The limit of attempts. Each one repairs the cycles of the previous one. */
const trialsMax = 64;
/** Limits the edges of all attempts together. The first attempt always runs. */
const edgesMax = 8_000_000;

/** Ranks the nodes for the topological sort: moments first, then transactions in commit order. */
function priorities(commitOrder: Int32Array, nodes: number): Int32Array {
  const count = commitOrder.length;
  const priority = new Int32Array(nodes);
  for (let i = 0; i < count; i++) priority[commitOrder[i]!] = nodes - count + i;
  for (let moment = count; moment < nodes; moment++) priority[moment] = moment - count;
  return priority;
}
