/**
 * Builds the commit order that a weak level requires, from sessions, reads and the edges that its
 * axiom infers. The level holds exactly if this order has no cycle (Biswas & Enea, OOPSLA 2019;
 * AWDIT, PLDI 2025, §3).
 *
 * A session is the sequence of one client's transactions. Node `all.count` is a virtual
 * transaction that wrote the initial values, and `keys` is the number of keys. `meter` counts work
 * and bytes of memory, and throws when the check's budget is spent.
 */
import { componentsOf, cyclicComponents } from '../cycles/components.ts';
import {
  edgeList,
  type EdgeList,
  type Graph,
  inferred,
  kinds,
  subgraphOf,
} from '../cycles/graph.ts';
import { shortestWalk, type Start, type ClosedWalk } from '../cycles/walks.ts';
import type { Meter } from '../../meter.ts';
import { inferCausal } from './causal.ts';
import type { WeakLevel } from './levels.ts';
import { inferReadAtomic } from './read-atomic.ts';
import { inferReadCommitted } from './read-committed.ts';
import type { Infer, Sessions } from './sessions.ts';

/** A cycle of commits, with the reasons for its inferred edges. */
export interface CommitCycle extends ClosedWalk {
  readonly because: readonly (Inference | undefined)[];
}

/**
 * The reason for an inferred edge: `reader` read `key` from the edge's target, although the edge's
 * source also writes that key and precedes the reader.
 */
export interface Inference {
  readonly reader: number;
  readonly key: number;
}

/** Returns a few short cycles, or none if the level holds. */
export function commitCyclesOf(
  level: WeakLevel,
  all: Sessions,
  keys: number,
  meter: Meter,
): readonly CommitCycle[] {
  const edges = edgeList(meter, 4 * all.count);
  addKnown(all, edges);
  inferBy(level, all, keys, (from, to) => edges.add(from, to, inferred), meter);
  const walks = shortCycles(edges.toGraph(all.count + 1), meter);
  if (walks.length === 0) return [];
  // Repeats the inference to record the reasons of these few cycles only, which saves memory.
  // `inferredSteps` maps the source of an inferred edge to its cycles and its position in each.
  const inferredSteps = new Map<number, { walk: number; at: number }[]>();
  const because = walks.map(({ nodes }): (Inference | undefined)[] => nodes.map(() => undefined));
  for (const [walk, { nodes, kinds }] of walks.entries())
    for (const [at, from] of nodes.entries())
      if (kinds[at] === inferred)
        inferredSteps.set(from, [...(inferredSteps.get(from) ?? []), { walk, at }]);
  const explain: Infer = (from, to, reader, key) => {
    for (const { walk, at } of inferredSteps.get(from) ?? []) {
      const { nodes } = walks[walk]!;
      if (nodes[(at + 1) % nodes.length] === to) because[walk]![at] ??= { reader, key };
    }
  };
  inferBy(level, all, keys, explain, meter);
  return walks.map((walk, i) => Object.assign({}, walk, { because: because[i]! }));
}

/** Calls `infer` for every edge that the axiom of a level implies. */
export function inferBy(
  level: WeakLevel,
  all: Sessions,
  keys: number,
  infer: Infer,
  meter: Meter,
): void {
  if (level === 'read-committed') inferReadCommitted(all, keys, infer, meter);
  else if (level === 'read-atomic') inferReadAtomic(all, keys, infer, meter);
  else {
    const known = edgeList(meter, 4 * all.count);
    addKnown(all, known);
    const before = componentsOf(known.toGraph(all.count + 1), anyKind, meter);
    // The causal inference needs a topological order. It has one if each node is a component of its
    // own; otherwise sessions and reads already form a cycle.
    if (before.count === all.count + 1) inferCausal(all, keys, before, infer, meter);
  }
}

const anyKind = 255;

/** Adds sessions, reads, and the initial transaction. */
function addKnown({ count, sessions, readFirst, readFrom }: Sessions, edges: EdgeList): void {
  for (const session of sessions) {
    let before = count;
    for (const t of session) {
      edges.add(before, t, kinds.process);
      before = t;
    }
  }
  for (let t = 0; t < count; t++)
    for (let read = readFirst[t]!; read < readFirst[t + 1]!; read++)
      if (readFrom[read] !== count) edges.add(readFrom[read]!, t, kinds.wr);
}

/** Returns a short cycle from each of the first few strongly connected components. */
function shortCycles(graph: Graph, meter: Meter): ClosedWalk[] {
  const localIndex = new Int32Array(graph.nodes).fill(-1);
  return cyclicComponents(componentsOf(graph, anyKind, meter))
    .slice(0, cyclesMax)
    .flatMap((nodes) => {
      const part = subgraphOf(graph, nodes, localIndex, meter);
      const starts: Start[] = [];
      for (let from = 0; from < part.nodes && starts.length < startsMax; from++)
        for (let edge = part.offsets[from]!; edge < part.offsets[from + 1]!; edge++)
          starts.push({ from, to: part.targets[edge]!, kind: part.kinds[edge]! });
      const walk = shortestWalk(part, starts, anyKind, meter);
      return walk === undefined
        ? []
        : [{ ...walk, nodes: walk.nodes.map((node) => part.names[node]!) }];
    });
}

const cyclesMax = 3;
const startsMax = 256;
