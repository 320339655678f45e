/**
 * Finds a short closed walk over edges of some kinds by breadth-first search, so that the proof of
 * a cycle is easy to follow.
 *
 * All starts are tried as long as that is cheap. So the walk is the shortest of all in components
 * of a readable size, and a short one in larger ones.
 *
 * A start is a candidate for the walk's first edge. The edges of a node run from `offsets[node]`
 * to `offsets[node + 1]`. Kinds of edge are bits, and a mask is a set of them. `meter` counts work
 * and bytes of memory, and throws when the check's budget is spent.
 */
import type { Meter } from '../../meter.ts';
import type { Graph } from './graph.ts';

/** A closed walk: its nodes, and the kind of the edge from each to the next. */
export interface ClosedWalk {
  readonly nodes: readonly number[];
  readonly kinds: readonly number[];
}

/** A walk that starts with an edge of `graph` from `from` to `to`. */
export interface Start {
  readonly from: number;
  readonly to: number;
  readonly kind: number;
}

/** The shortest walk that begins with one of the starts and continues over edges of `mask`. */
export function shortestWalk(
  graph: Graph,
  starts: readonly Start[],
  mask: number,
  meter: Meter,
): ClosedWalk | undefined {
  meter.room(graph.nodes * 16);
  const search: Search = {
    graph,
    mask,
    meter,
    seen: new Int32Array(graph.nodes),
    edgeTo: new Int32Array(graph.nodes),
    cameFrom: new Int32Array(graph.nodes),
    queue: new Int32Array(graph.nodes),
    stamp: 0,
  };
  let best: ClosedWalk | undefined;
  let work = 0;
  for (const start of starts) {
    const found = walkFrom(search, start, best?.nodes.length ?? Number.POSITIVE_INFINITY);
    if (found !== undefined && (best === undefined || found.nodes.length < best.nodes.length))
      best = found;
    work += graph.nodes + graph.targets.length;
    if (best !== undefined && work > workMax) break;
  }
  return best;
}

/** How many nodes and edges may be visited, over all starts, to find a shorter cycle. */
const workMax = 5_000_000;

interface Search {
  readonly graph: Graph;
  readonly mask: number;
  readonly meter: Meter;
  /** The stamp of the last search that reached each node, so the array is never cleared. */
  readonly seen: Int32Array;
  /** By node: the edge over which the search reached it, and that edge's source. */
  readonly edgeTo: Int32Array;
  readonly cameFrom: Int32Array;
  readonly queue: Int32Array;
  stamp: number;
}

/**
 * Searches for a path from the start's target back to its source. Gives up as soon as the closed
 * walk would have `shorterThan` edges.
 */
function walkFrom(search: Search, start: Start, shorterThan: number): ClosedWalk | undefined {
  const { graph, mask, seen, edgeTo, cameFrom, queue, meter } = search;
  const stamp = ++search.stamp;
  queue[0] = start.to;
  seen[start.to] = stamp;
  edgeTo[start.to] = -1;
  // The queue ends at `end`, and the nodes of the current depth end at `depthEnd`. A walk that
  // closes at this depth has `length` edges.
  let end = 1;
  let depthEnd = 1;
  let length = 1;
  for (let head = 0; head < end; head++) {
    if (head === depthEnd) {
      depthEnd = end;
      length++;
    }
    if (length >= shorterThan) return undefined;
    const node = queue[head]!;
    if (node === start.from) return walkBack(search, start);
    meter.step(graph.offsets[node + 1]! - graph.offsets[node]! + 1);
    for (let edge = graph.offsets[node]!; edge < graph.offsets[node + 1]!; edge++) {
      const target = graph.targets[edge]!;
      if ((graph.kinds[edge]! & mask) === 0 || seen[target] === stamp) continue;
      seen[target] = stamp;
      edgeTo[target] = edge;
      cameFrom[target] = node;
      queue[end++] = target;
    }
  }
  return undefined;
}

/** Rebuilds the walk by following `cameFrom` backwards. */
function walkBack({ graph, edgeTo, cameFrom }: Search, start: Start): ClosedWalk {
  const nodes: number[] = [];
  const kinds: number[] = [];
  for (let node = start.from; node !== start.to; node = cameFrom[node]!) {
    kinds.push(graph.kinds[edgeTo[node]!]!);
    nodes.push(cameFrom[node]!);
  }
  return { nodes: [start.from, ...nodes.toReversed()], kinds: [start.kind, ...kinds.toReversed()] };
}
