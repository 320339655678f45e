/**
 * Finds the most severe cycle in each strongly connected component of a dependency graph. The
 * search is exact and has no time limit of its own.
 *
 * The names are in an order of severity: G0 before G1c before G-single-item before
 * G-nonadjacent-item before G2-item. So are their variants: a cycle of data dependencies alone is
 * worse than one that needs the order of a client, and that is worse than one that needs real time.
 * The search goes from the inside out, through components of components:
 *
 *     a component over data, process and realtime edges
 *       its components over data and process edges: every cycle that needs no real time is in one
 *       of them
 *         their components over data edges: every cycle of data alone is in one of them
 *
 * and searches each only for cycles more severe than those found inside it. That keeps every search
 * simple: if there is a cycle of the requested kinds, it needs everything that its name says,
 * because one that does not would have been found earlier.
 *
 *     G0                   a component over ww edges
 *     G1c                  a component over ww and wr edges
 *     G-single-item        `single.ts`; by then ww and wr edges have no cycle
 *     G-nonadjacent-item   `nonadjacent.ts`
 *     G2-item              any cycle at all, and a component has one
 *
 * Elle (VLDB 2020, §5) enumerates paths and gives up after a while; here every search except one
 * takes linear time.
 *
 * An edge A → B is ww if B overwrote A's write, wr if B read it, and rw (an anti-dependency) if B
 * overwrote what A read. A process edge follows the order of one client. A variant is the order
 * that a level respects besides data dependencies, as an index into `variants`: 0 for none, 1 for
 * each client's order, 2 for real time too. `meter` counts work and bytes of memory, and throws
 * when the check's budget is spent.
 */
import { type CycleName, cycleNames, variants } from '../levels/anomalies.ts';
import type { Meter } from '../../meter.ts';
import { componentsOf, cyclicComponents } from './components.ts';
import { type Graph, kinds, type Subgraph, subgraphOf } from './graph.ts';
import { nonadjacentWalk } from './nonadjacent.ts';
import { singles, singlesInRealtime } from './single.ts';
import { shortestWalk, type Start, type ClosedWalk } from './walks.ts';

/** A closed walk over nodes of the whole graph, with the name of its anomaly. */
export interface AnomalyCycle extends ClosedWalk {
  readonly name: CycleName;
  /** Other transactions whose reads it depends on. */
  readonly readers?: readonly number[];
}

/**
 * Calls `onCycle` for each cycle found. Nodes below `transactions` are transactions. All others are
 * moments: helper nodes that stand for points in real time.
 */
export function findCycles(
  graph: Graph,
  transactions: number,
  meter: Meter,
  onCycle: (cycle: AnomalyCycle) => void,
): void {
  meter.stage('looking for cycles');
  const search: Search = { transactions, meter, onCycle };
  inComponents(graph, variants.length - 1, search);
}

interface Search {
  readonly transactions: number;
  readonly meter: Meter;
  readonly onCycle: (cycle: AnomalyCycle) => void;
}

const dataKinds = kinds.ww | kinds.wr | kinds.rw;
/** The non-data edges of each variant, indexed like `variants`. */
const orderKinds = [0, kinds.process, kinds.process | kinds.realtime] as const;

/**
 * Searches this variant and those inside it. Returns the most severe cycle found as an index into
 * `cycleNames`, or the length of that list if there is none.
 */
function inComponents(graph: Graph, variant: number, search: Search): number {
  let best: number = cycleNames.length;
  const components = cyclicComponents(componentsOf(graph, orderMask(variant), search.meter));
  if (components.length === 0) return best;
  const localIndex = new Int32Array(graph.nodes).fill(-1);
  for (const nodes of components) {
    const part = subgraphOf(graph, nodes, localIndex, search.meter);
    const partSearch = inSubgraph(part, search);
    const severityInside =
      variant === 0 ? cycleNames.length : inComponents(part, variant - 1, partSearch);
    best = Math.min(best, severityInside, inPart(part, variant, severityInside, partSearch));
  }
  return best;
}

/** Translates the nodes of a part's cycles to those of the whole graph. */
const inSubgraph = ({ names }: Subgraph, search: Search): Search => ({
  ...search,
  onCycle: ({ nodes, ...cycle }) =>
    search.onCycle({ ...cycle, nodes: nodes.map((node) => names[node]!) }),
});

/**
 * Searches one component for a cycle more severe than `severityToBeat`, and returns the best
 * severity so far. A severity is an index into `cycleNames`, so lower is more severe.
 */
function inPart(part: Subgraph, variant: number, severityToBeat: number, search: Search): number {
  for (let severity = 0; severity < severityToBeat; severity++) {
    const walk = finders[severity]!(part, orderKinds[variant]!, search);
    if (walk === undefined) continue;
    search.onCycle({ ...walk, name: `${cycleNames[severity]!}${variants[variant]!}` });
    return severity;
  }
  return severityToBeat;
}

/** All kinds of edges that order transactions in a variant. */
export const orderMask = (variant: number): number => dataKinds | orderKinds[variant]!;

type CycleFinder = (part: Subgraph, orderEdges: number, search: Search) => ClosedWalk | undefined;

/** Indexed like `cycleNames`. */
const finders: readonly CycleFinder[] = [
  // G0
  (part, orderEdges, { meter }) => cycleThrough(part, kinds.ww, kinds.ww | orderEdges, meter),
  // G1c
  (part, orderEdges, { meter }) =>
    cycleThrough(part, kinds.wr, kinds.ww | kinds.wr | orderEdges, meter),
  // G-single-item: an rw edge with a path back over the other kinds.
  (part, orderEdges, { meter, transactions }) => {
    const mask = kinds.ww | kinds.wr | orderEdges;
    const order = componentsOf(part, mask, meter);
    const found =
      (orderEdges & kinds.realtime) === 0
        ? singles(part, mask, order, meter)
        : singlesInRealtime(part, mask, order, transactions, meter);
    return shortestWalk(part, found, mask, meter);
  },
  // G-nonadjacent-item
  (part, orderEdges, { meter }) => nonadjacentWalk(part, kinds.ww | kinds.wr | orderEdges, meter),
  // G2-item
  (part, orderEdges, { meter }) => cycleThrough(part, kinds.rw, dataKinds | orderEdges, meter),
];

/** The shortest cycle over edges of `mask` that includes an edge of `kind`, if there is any. */
function cycleThrough(
  part: Subgraph,
  kind: number,
  mask: number,
  meter: Meter,
): ClosedWalk | undefined {
  const components = componentsOf(part, mask, meter);
  if (components.count === part.nodes) return undefined;
  const starts: Start[] = [];
  for (let from = 0; from < part.nodes && starts.length < startsMax; from++)
    for (let edge = part.offsets[from]!; edge < part.offsets[from + 1]!; edge++) {
      const to = part.targets[edge]!;
      if (part.kinds[edge] === kind && components.of[from] === components.of[to])
        starts.push({ from, to, kind });
    }
  return shortestWalk(part, starts, mask, meter);
}

/** Limits the edges from which the search for the shortest cycle starts. */
const startsMax = 256;
