/**
 * Maelstrom's network topologies: the neighbours that the `broadcast` workload suggests to each
 * node.
 */

/** Whether the nodes at two different indexes are neighbours. */
type Adjacent = (lower: number, higher: number, count: number) => boolean;

/** A tree laid out like a heap: the parent of index i is (i - 1) / children, rounded down. */
const tree =
  (children: number): Adjacent =>
  (lower, higher) =>
    Math.floor((higher - 1) / children) === lower;

const shapes = {
  // A square grid, filled row by row. Neighbours share a column, or are adjacent in one row.
  grid(lower, higher, count) {
    const side = Math.ceil(Math.sqrt(count));
    return higher - lower === side || (higher - lower === 1 && higher % side !== 0);
  },
  line: (lower, higher) => higher - lower === 1,
  total: () => true,
  tree: tree(2),
  tree2: tree(2),
  tree3: tree(3),
  tree4: tree(4),
} satisfies Record<string, Adjacent>;

export type TopologyName = keyof typeof shapes;

export const topologyNames = Object.keys(shapes) as readonly TopologyName[];

export function neighboursOf(
  name: TopologyName,
  nodes: readonly string[],
): Record<string, string[]> {
  const areAdjacent: Adjacent = shapes[name];
  const neighboursAt = (index: number): string[] =>
    nodes.filter(
      (_, other) =>
        other !== index &&
        areAdjacent(Math.min(index, other), Math.max(index, other), nodes.length),
    );
  return Object.fromEntries(nodes.map((node, index) => [node, neighboursAt(index)]));
}
