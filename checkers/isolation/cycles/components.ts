/**
 * Strongly connected components by Tarjan's algorithm (Depth-first search and linear graph
 * algorithms, SIAM J. Comput. 1(2), 1972), without recursion, over the edges of some kinds only.
 *
 * Two nodes are on a common cycle of such edges exactly if they are in one component. Components
 * are numbered as they are finished, which is a reverse topological order: an edge between two
 * leads from the higher number to the lower.
 *
 * The edges of a node run from `offsets[node]` to `offsets[node + 1]`. Kinds of edge are bits, and
 * a mask is a set of them. `meter` counts work and bytes of memory, and throws when the check's
 * budget is spent.
 */
import type { Meter } from '../../meter.ts';
import type { Graph } from './graph.ts';

export interface Components {
  readonly count: number;
  /** The component of each node. */
  readonly of: Int32Array;
}

/** The components of the graph restricted to edges of the kinds in `mask`. */
export function componentsOf(graph: Graph, mask: number, meter: Meter): Components {
  const { nodes } = graph;
  // This function and its helpers need about six 4-byte numbers for each node.
  meter.room(nodes * 4 * 6);
  const of = new Int32Array(nodes).fill(-1);
  const acyclic = beforeAllCycles(graph, mask, meter);
  const count = acyclic.length === nodes ? 0 : numberRemaining(graph, mask, acyclic, of, meter);
  // No cycle leads to the acyclic nodes, so each is a component of its own. They come first in
  // topological order, and therefore get the highest numbers.
  const total = count + acyclic.length;
  for (let i = 0; i < acyclic.length; i++) of[acyclic[i]!] = total - 1 - i;
  return { count: total, of };
}

/**
 * The nodes that no cycle leads to, in topological order (Kahn, *Topological sorting of large
 * networks*, CACM 5(11), 1962): all nodes of an acyclic graph, at half the cost.
 */
function beforeAllCycles(graph: Graph, mask: number, meter: Meter): Int32Array {
  const { nodes, offsets, targets, kinds } = graph;
  const unvisitedInEdges = incomingEdges(graph, mask);
  meter.step(2 * (nodes + offsets[nodes]!));
  const queue = new Int32Array(nodes);
  let size = 0;
  for (let node = 0; node < nodes; node++) if (unvisitedInEdges[node] === 0) queue[size++] = node;
  for (let head = 0; head < size; head++) {
    const node = queue[head]!;
    for (let edge = offsets[node]!; edge < offsets[node + 1]!; edge++) {
      if ((kinds[edge]! & mask) === 0) continue;
      if (--unvisitedInEdges[targets[edge]!]! === 0) queue[size++] = targets[edge]!;
    }
  }
  return queue.subarray(0, size);
}

function incomingEdges({ nodes, offsets, targets, kinds }: Graph, mask: number): Int32Array {
  const counts = new Int32Array(nodes);
  const end = offsets[nodes]!;
  for (let edge = 0; edge < end; edge++) if ((kinds[edge]! & mask) !== 0) counts[targets[edge]!]!++;
  return counts;
}

/**
 * Runs Tarjan's algorithm on the nodes that are not listed in `done`. Writes their components into
 * `of`, which is -1 until then, and returns the number of these components.
 */
function numberRemaining(
  { nodes, offsets, targets, kinds }: Graph,
  mask: number,
  done: Int32Array,
  of: Int32Array,
  meter: Meter,
): number {
  // `reached` is each node's discovery number, from 1, or 0 if it is unvisited. `low` is Tarjan's
  // low-link: the lowest discovery number that the node can reach on the stack.
  const reached = new Int32Array(nodes);
  const low = new Int32Array(nodes);
  // `stack` holds the visited nodes that have no component yet. `path` replaces the call stack of
  // the depth-first search, and `next` is the edge at which each node on it resumes.
  const stack = new Int32Array(nodes);
  const path = new Int32Array(nodes);
  const next = offsets.slice(0, nodes);
  let clock = 0;
  let count = 0;
  let stackSize = 0;
  // These count as visited. No edge leads to them from the remaining nodes.
  for (const node of done) reached[node] = 1;
  for (let root = 0; root < nodes; root++) {
    if (reached[root] !== 0) continue;
    let depth = 0;
    path[0] = root;
    reached[root] = low[root] = ++clock;
    stack[stackSize++] = root;
    while (depth >= 0) {
      const node = path[depth]!;
      const end = offsets[node + 1]!;
      let edge = next[node]!;
      // Advance to the next unvisited target. Targets that are still on the stack lower `low`.
      let child = -1;
      for (; edge < end && child < 0; edge++) {
        if ((kinds[edge]! & mask) === 0) continue;
        const target = targets[edge]!;
        if (reached[target] === 0) child = target;
        else if (of[target]! < 0 && reached[target]! < low[node]!) low[node] = reached[target]!;
      }
      next[node] = edge;
      if (child >= 0) {
        reached[child] = low[child] = ++clock;
        stack[stackSize++] = child;
        path[++depth] = child;
        continue;
      }
      meter.step(end - offsets[node]! + 1);
      // All edges of the node are done. If it is the root of a component, pop that component.
      if (low[node] === reached[node]) {
        let member: number;
        do {
          member = stack[--stackSize]!;
          of[member] = count;
        } while (member !== node);
        count++;
      }
      depth--;
      if (depth >= 0 && low[node]! < low[path[depth]!]!) low[path[depth]!] = low[node]!;
    }
  }
  return count;
}

/** The nodes of each component that contains a cycle, that is, has at least two nodes. */
export function cyclicComponents({ count, of }: Components): Int32Array[] {
  if (count === of.length) return [];
  const sizes = new Int32Array(count);
  for (let node = 0; node < of.length; node++) sizes[of[node]!]!++;
  // Where to write the next node of each component; only those with at least two nodes are stored.
  const next = new Int32Array(count);
  let size = 0;
  for (let component = 0; component < count; component++) {
    next[component] = size;
    if (sizes[component]! > 1) size += sizes[component]!;
  }
  const members = new Int32Array(size);
  for (let node = 0; node < of.length; node++)
    if (sizes[of[node]!]! > 1) members[next[of[node]!]!++] = node;
  const cyclic: Int32Array[] = [];
  for (let component = 0; component < count; component++)
    if (sizes[component]! > 1)
      cyclic.push(members.subarray(next[component]! - sizes[component]!, next[component]));
  return cyclic;
}
