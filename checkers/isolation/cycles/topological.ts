/**
 * Sorts nodes so that edges between components lead forward (Kahn, *Topological sorting of large
 * networks*, CACM 5(11), 1962). Among the available components the one with the lowest priority
 * comes first, and so do the nodes within a component.
 *
 * The components are the strongly connected ones, and `of` maps a node to its component. The edges
 * of a node run from `offsets[node]` to `offsets[node + 1]`. Kinds of edge are bits, and a mask is
 * a set of them. `meter` counts work and bytes of memory, and throws when the check's budget is
 * spent.
 */
import type { Meter } from '../../meter.ts';
import type { Components } from './components.ts';
import type { Graph } from './graph.ts';

/**
 * Returns the nodes in topological order. `priority` has a unique number below `nodes` for each
 * node. Only edges of the kinds in `mask` count, and the components must be those over the same
 * edges.
 */
export function topologicalOrder(
  graph: Graph,
  mask: number,
  { count, of }: Components,
  priority: Int32Array,
  meter: Meter,
): Int32Array {
  const { nodes, offsets, targets, kinds } = graph;
  meter.room(nodes * 4 * 7);
  const byPriority = new Int32Array(nodes);
  for (let node = 0; node < nodes; node++) byPriority[priority[node]!] = node;
  // Group the nodes by component: `members[first[c]]` is the first node of component c.
  const first = new Int32Array(count + 1);
  for (let node = 0; node < nodes; node++) first[of[node]! + 1]!++;
  for (let component = 0; component < count; component++)
    first[component + 1]! += first[component]!;
  const next = first.slice(0, count);
  const members = new Int32Array(nodes);
  for (const node of byPriority) members[next[of[node]!]!++] = node;
  const inDegree = new Int32Array(count);
  // Visits the other components that the node has edges to, once for each edge.
  const forEachSuccessor = (node: number, onForward: (component: number) => void) => {
    for (let edge = offsets[node]!; edge < offsets[node + 1]!; edge++) {
      const component = of[targets[edge]!]!;
      if ((kinds[edge]! & mask) !== 0 && component !== of[node]) onForward(component);
    }
  };
  for (let node = 0; node < nodes; node++)
    forEachSuccessor(node, (component) => void inDegree[component]!++);
  // The heap holds the components without remaining predecessors, each as the priority of its first
  // node.
  const ready = heap(count);
  const priorityOf = (component: number) => priority[members[first[component]!]!]!;
  for (let component = 0; component < count; component++)
    if (inDegree[component] === 0) ready.push(priorityOf(component));
  const order = new Int32Array(nodes);
  let size = 0;
  while (ready.size > 0) {
    const component = of[byPriority[ready.pop()]!]!;
    for (let i = first[component]!; i < first[component + 1]!; i++) {
      order[size++] = members[i]!;
      forEachSuccessor(members[i]!, (later) => {
        if (--inDegree[later]! === 0) ready.push(priorityOf(later));
      });
    }
    meter.step(first[component + 1]! - first[component]!);
  }
  return order;
}

/** A binary heap that returns the smallest number first. Its root is at index 1. */
function heap(capacity: number) {
  const items = new Int32Array(capacity + 1);
  let size = 0;
  return {
    get size() {
      return size;
    },
    push(item: number) {
      let slot = ++size;
      for (; slot > 1 && items[slot >> 1]! > item; slot >>= 1) items[slot] = items[slot >> 1]!;
      items[slot] = item;
    },
    pop(): number {
      const top = items[1]!;
      const item = items[size--]!;
      let slot = 1;
      for (;;) {
        let child = 2 * slot;
        if (child > size) break;
        if (child < size && items[child + 1]! < items[child]!) child++;
        if (items[child]! >= item) break;
        items[slot] = items[child]!;
        slot = child;
      }
      items[slot] = item;
      return top;
    },
  };
}
