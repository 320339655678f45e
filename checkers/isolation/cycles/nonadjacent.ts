/**
 * Cycles in which no two anti-dependencies (rw) follow one another: those that snapshot isolation
 * forbids (Fekete et al., TODS 2005; Cerone & Gotsman, PODC 2016).
 *
 * Every node is split in two, by whether it was reached over an rw edge. The copy that was has no
 * outgoing rw edges:
 *
 *     a ─rw→ b     becomes     (a, other) → (b, rw)
 *     a ─ww→ b     becomes     (a, other) → (b, other)  and  (a, rw) → (b, other)
 *
 * Cycles of the doubled graph are closed walks of the wanted kind. A walk that visits both copies
 * of a node can be cut into two cycles, and adjacent rw edges can arise in only one of them. So the
 * shortest walk is a simple cycle.
 *
 * In the code, node n becomes `2n` (other) and `2n + 1` (rw), so `>> 1` gives n back. An edge A →
 * B is ww if B overwrote A's write, wr if B read it, and rw (an anti-dependency) if B overwrote
 * what A read. `meter` counts work and bytes of memory, and throws when the check's budget is
 * spent.
 */
import type { Meter } from '../../meter.ts';
import { componentsOf, cyclicComponents } from './components.ts';
import { edgeList, type Graph, kinds, type Subgraph, subgraphOf } from './graph.ts';
import { shortestWalk, type ClosedWalk } from './walks.ts';

/** A mask of edge kinds with all bits set. */
const anyKind = 255;

/** Returns a short cycle over rw edges and the kinds in `others`, or undefined if there is none. */
export function nonadjacentWalk(
  graph: Graph,
  others: number,
  meter: Meter,
): ClosedWalk | undefined {
  const doubled = doubledOf(graph, others, meter);
  const localIndex = new Int32Array(doubled.nodes).fill(-1);
  let best: ClosedWalk | undefined;
  for (const nodes of cyclicComponents(componentsOf(doubled, anyKind, meter))) {
    const part = subgraphOf(doubled, nodes, localIndex, meter);
    const walk = shortestWalk(part, rwStarts(part), anyKind, meter);
    if (walk !== undefined && (best === undefined || walk.nodes.length < best.nodes.length))
      best = toSimpleCycle({ ...walk, nodes: walk.nodes.map((node) => part.names[node]! >> 1) });
  }
  return best;
}

function doubledOf(graph: Graph, others: number, meter: Meter): Graph {
  const doubled = edgeList(meter, 2 * graph.targets.length);
  for (let from = 0; from < graph.nodes; from++)
    for (let edge = graph.offsets[from]!; edge < graph.offsets[from + 1]!; edge++) {
      const to = graph.targets[edge]!;
      const kind = graph.kinds[edge]!;
      if (kind === kinds.rw) doubled.add(2 * from, 2 * to + 1, kind);
      else if ((kind & others) !== 0) {
        doubled.add(2 * from, 2 * to, kind);
        doubled.add(2 * from + 1, 2 * to, kind);
      }
    }
  meter.step(graph.targets.length);
  return doubled.toGraph(2 * graph.nodes);
}

/** Some rw edges of the component, from which the search for a short cycle starts. */
function rwStarts(part: Subgraph) {
  const starts = [];
  for (let from = 0; from < part.nodes && starts.length < startsMax; from++)
    for (let edge = part.offsets[from]!; edge < part.offsets[from + 1]!; edge++)
      if (part.kinds[edge] === kinds.rw)
        starts.push({ from, to: part.targets[edge]!, kind: kinds.rw });
  return starts;
}

const startsMax = 256;

/** Removes repeated nodes by cutting the walk at them, until it is a simple cycle. */
function toSimpleCycle({ nodes, kinds: edgeKinds }: ClosedWalk): ClosedWalk {
  for (const [second, node] of nodes.entries()) {
    const first = nodes.indexOf(node);
    if (first === second) continue;
    // The walk splits into the loop between the two visits and the remainder. Keep the loop, unless
    // closing it would make two rw edges adjacent.
    const wouldJoinRwEdges = edgeKinds[first] === kinds.rw && edgeKinds[second - 1] === kinds.rw;
    const inside = (i: number) => i >= first && i < second;
    const kept = (_: unknown, i: number) => inside(i) !== wouldJoinRwEdges;
    return toSimpleCycle({ nodes: nodes.filter(kept), kinds: edgeKinds.filter(kept) });
  }
  return { nodes, kinds: edgeKinds };
}
