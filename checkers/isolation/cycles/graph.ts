/**
 * Dependency graphs as typed arrays: edges are collected, then sorted by their source (CSR), so
 * that the edges of a node are contiguous. Two nodes may have several edges, one of each kind.
 *
 * `meter` counts work and bytes of memory, and throws when the check's budget is spent.
 */
import { grownCopy } from '../../../src/core/data/larger.ts';
import type { Meter } from '../../meter.ts';

/**
 * The kinds of edge are bits, so that a set of kinds is one number. An edge A → B is ww if B
 * overwrote A's write, wr if B read it, and rw (an anti-dependency) if B overwrote what A read. It
 * is `process` if one client ran A before B, and `realtime` if A completed before B began.
 */
export const kinds = { ww: 1, wr: 2, rw: 4, process: 8, realtime: 16 } as const;

/** The kind of an edge that was inferred from a third transaction's read. */
export const inferred = 32;

export interface Graph {
  /** The number of nodes. */
  readonly nodes: number;
  /** The index of each node's first edge, with one more element for the end. */
  readonly offsets: Int32Array;
  /** By edge: the node that it leads to, and its kind. */
  readonly targets: Int32Array;
  readonly kinds: Uint8Array;
}

/** Edges while they are being collected, in insertion order. */
export interface EdgeList {
  add(from: number, to: number, kind: number): void;
  readonly size: number;
  /** Nodes are the numbers below `nodes`. */
  toGraph(nodes: number): Graph;
}

/** Creates an empty list with capacity for the expected number of edges. */
export function edgeList(meter: Meter, sizeExpected = 1024): EdgeList {
  const capacity = Math.max(16, sizeExpected);
  meter.take(capacity * bytesPerEdge);
  const from = new Int32Array(capacity);
  const to = new Int32Array(capacity);
  const kind = new Int32Array(capacity);
  // All lists share their methods, so that loops which add edges are compiled once.
  const list: GrowingEdges = { from, to, kind, size: 0, meter, add, toGraph };
  return list;
}

interface GrowingEdges extends EdgeList {
  from: Int32Array;
  to: Int32Array;
  kind: Int32Array;
  size: number;
  readonly meter: Meter;
}

function add(this: GrowingEdges, from: number, to: number, kind: number): void {
  if (this.size === this.from.length) grow(this);
  const edge = this.size++;
  this.from[edge] = from;
  this.to[edge] = to;
  this.kind[edge] = kind;
}

function grow(list: GrowingEdges): void {
  list.meter.take(list.size * bytesPerEdge);
  for (const column of ['from', 'to', 'kind'] as const) list[column] = grownCopy(list[column]);
}

function toGraph(this: GrowingEdges, nodes: number): Graph {
  this.meter.take(this.size * graphBytesPerEdge + nodes * graphBytesPerNode);
  return sorted(this, nodes);
}

/** In an edge list: source, target and kind, of 4 bytes each. */
const bytesPerEdge = 12;
/** In a graph: a target of 4 bytes and a kind of 1. */
const graphBytesPerEdge = 5;
/** An offset, and one more number while the graph is built. */
const graphBytesPerNode = 8;

interface Edges {
  readonly from: Int32Array;
  readonly to: Int32Array;
  readonly kind: Int32Array;
  readonly size: number;
}

/** Builds the graph by a counting sort of the edges by source. */
function sorted({ from, to, kind, size }: Edges, nodes: number): Graph {
  const offsets = runningSums(edgeCounts(from, size, nodes));
  const next = offsets.slice(0, nodes);
  const targets = new Int32Array(size);
  const sortedKinds = new Uint8Array(size);
  // Created before the loop, because V8 deoptimizes at code after a hot loop that has not run yet.
  const graph = { nodes, offsets, targets, kinds: sortedKinds };
  for (let edge = 0; edge < size; edge++) {
    const slot = next[from[edge]!]!++;
    targets[slot] = to[edge]!;
    sortedKinds[slot] = kind[edge]!;
  }
  return graph;
}

/** Counts each node's edges at index `node + 1`, so that running sums give the offsets. */
function edgeCounts(from: Int32Array, size: number, nodes: number): Int32Array {
  const counts = new Int32Array(nodes + 1);
  for (let edge = 0; edge < size; edge++) counts[from[edge]! + 1]!++;
  return counts;
}

function runningSums(counts: Int32Array): Int32Array {
  for (let i = 1; i < counts.length; i++) counts[i]! += counts[i - 1]!;
  return counts;
}

/** Returns a copy of the graph with an additional ww edge for each pair. */
export function withEdges(
  graph: Graph,
  pairs: readonly (readonly [from: number, to: number])[],
  meter: Meter,
): Graph {
  const size = graph.targets.length;
  const capacity = size + pairs.length;
  meter.room(capacity * bytesPerEdge);
  meter.step(capacity);
  const from = new Int32Array(capacity);
  const to = new Int32Array(capacity);
  const kind = new Int32Array(capacity);
  for (let node = 0; node < graph.nodes; node++)
    from.fill(node, graph.offsets[node], graph.offsets[node + 1]);
  to.set(graph.targets);
  kind.set(graph.kinds);
  for (const [i, pair] of pairs.entries()) {
    [from[size + i], to[size + i]] = pair;
    kind[size + i] = kinds.ww;
  }
  return sorted({ from, to, kind, size: capacity }, graph.nodes);
}

/** An induced subgraph. `names` maps its nodes to their numbers in the whole graph. */
export interface Subgraph extends Graph {
  readonly names: Int32Array;
}

/**
 * Returns the subgraph induced by `nodes`. `localIndex` is scratch space with one element for each
 * node of the graph. It must be filled with -1, and is left that way.
 */
export function subgraphOf(
  graph: Graph,
  nodes: Int32Array,
  localIndex: Int32Array,
  meter: Meter,
): Subgraph {
  for (let i = 0; i < nodes.length; i++) localIndex[nodes[i]!] = i;
  // The first pass counts the edges that stay inside the subgraph, and the second copies them.
  const offsets = new Int32Array(nodes.length + 1);
  let size = 0;
  for (let i = 0; i < nodes.length; i++) {
    for (let e = graph.offsets[nodes[i]!]!; e < graph.offsets[nodes[i]! + 1]!; e++)
      if (localIndex[graph.targets[e]!]! >= 0) size++;
    offsets[i + 1] = size;
  }
  meter.room(size * graphBytesPerEdge + nodes.length * graphBytesPerNode);
  meter.step(size + nodes.length);
  const targets = new Int32Array(size);
  const partKinds = new Uint8Array(size);
  let slot = 0;
  for (let i = 0; i < nodes.length; i++)
    for (let e = graph.offsets[nodes[i]!]!; e < graph.offsets[nodes[i]! + 1]!; e++) {
      const target = localIndex[graph.targets[e]!]!;
      if (target < 0) continue;
      targets[slot] = target;
      partKinds[slot++] = graph.kinds[e]!;
    }
  for (let i = 0; i < nodes.length; i++) localIndex[nodes[i]!] = -1;
  return { nodes: nodes.length, offsets, targets, kinds: partKinds, names: nodes };
}
