/**
 * Dependency graphs as typed arrays: edges are collected, then sorted by their source (CSR), so
 * that the edges of a node are contiguous. Two nodes may have several edges, one of each kind.
 */
import { larger } from '../../../src/core/data/larger.ts';
import type { Meter } from '../../meter.ts';

/** Bits, so that a set of kinds is one number. */
export const kinds = { ww: 1, wr: 2, rw: 4, process: 8, realtime: 16 } as const;

/** The kind of an edge that was inferred from a third transaction's read. */
export const inferred = 32;

export interface Graph {
  readonly nodes: number;
  /** The index of each node's first edge, with one more element for the end. */
  readonly offsets: Int32Array;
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

/** Empty, with room for the expected number. */
export function edgeList(meter: Meter, sizeExpected = 1024): EdgeList {
  const room = Math.max(16, sizeExpected);
  meter.take(room * bytesPerEdge);
  const from = new Int32Array(room);
  const to = new Int32Array(room);
  const kind = new Int32Array(room);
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
  for (const column of ['from', 'to', 'kind'] as const) list[column] = larger(list[column]);
}

function toGraph(this: GrowingEdges, nodes: number): Graph {
  this.meter.take(this.size * 5 + nodes * 8);
  return sorted(this, nodes);
}

const bytesPerEdge = 12;

interface Edges {
  readonly from: Int32Array;
  readonly to: Int32Array;
  readonly kind: Int32Array;
  readonly size: number;
}

/** A counting sort. */
function sorted({ from, to, kind, size }: Edges, nodes: number): Graph {
  const offsets = runningSums(edgeCounts(from, size, nodes));
  const next = offsets.slice(0, nodes);
  const targets = new Int32Array(size);
  const sortedKinds = new Uint8Array(size);
  // Created before the loop, because V8 deoptimizes at code after a hot loop that has not run yet.
  const graph = { nodes, offsets, targets, kinds: sortedKinds };
  for (let edge = 0; edge < size; edge++) {
    const place = next[from[edge]!]!++;
    targets[place] = to[edge]!;
    sortedKinds[place] = kind[edge]!;
  }
  return graph;
}

/** The number of edges of each node, one place after the node's own. */
function edgeCounts(from: Int32Array, size: number, nodes: number): Int32Array {
  const counts = new Int32Array(nodes + 1);
  for (let edge = 0; edge < size; edge++) counts[from[edge]! + 1]!++;
  return counts;
}

function runningSums(counts: Int32Array): Int32Array {
  for (let at = 1; at < counts.length; at++) counts[at]! += counts[at - 1]!;
  return counts;
}

export function withEdges(
  graph: Graph,
  pairs: readonly (readonly [from: number, to: number])[],
  meter: Meter,
): Graph {
  const size = graph.targets.length;
  const room = size + pairs.length;
  meter.room(room * bytesPerEdge);
  meter.step(room);
  const from = new Int32Array(room);
  const to = new Int32Array(room);
  const kind = new Int32Array(room);
  for (let node = 0; node < graph.nodes; node++)
    from.fill(node, graph.offsets[node], graph.offsets[node + 1]);
  to.set(graph.targets);
  kind.set(graph.kinds);
  for (const [at, pair] of pairs.entries()) {
    [from[size + at], to[size + at]] = pair;
    kind[size + at] = kinds.ww;
  }
  return sorted({ from, to, kind, size: room }, graph.nodes);
}

/** A part of a graph with the edges between its nodes; `names` are their numbers in the whole. */
export interface Part extends Graph {
  readonly names: Int32Array;
}

/**
 * The subgraph of these nodes. `place` is as large as the graph and filled with -1, and is
 * restored.
 */
export function partOf(graph: Graph, nodes: Int32Array, place: Int32Array, meter: Meter): Part {
  for (let i = 0; i < nodes.length; i++) place[nodes[i]!] = i;
  const offsets = new Int32Array(nodes.length + 1);
  let size = 0;
  for (let i = 0; i < nodes.length; i++) {
    for (let e = graph.offsets[nodes[i]!]!; e < graph.offsets[nodes[i]! + 1]!; e++)
      if (place[graph.targets[e]!]! >= 0) size++;
    offsets[i + 1] = size;
  }
  meter.room(size * 5 + nodes.length * 8);
  meter.step(size + nodes.length);
  const targets = new Int32Array(size);
  const partKinds = new Uint8Array(size);
  let at = 0;
  for (let i = 0; i < nodes.length; i++)
    for (let e = graph.offsets[nodes[i]!]!; e < graph.offsets[nodes[i]! + 1]!; e++) {
      const target = place[graph.targets[e]!]!;
      if (target < 0) continue;
      targets[at] = target;
      partKinds[at++] = graph.kinds[e]!;
    }
  for (let i = 0; i < nodes.length; i++) place[nodes[i]!] = -1;
  return { nodes: nodes.length, offsets, targets, kinds: partKinds, names: nodes };
}
