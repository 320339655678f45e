/**
 * Which partitions change their owner when a node joins or leaves: as few as possible, because each
 * move costs time and network.
 *
 * A joining node needs its share, and nothing else has to move. Assigning all partitions from
 * scratch moves nearly all of them: of 12 partitions on 3 nodes, 8 change their owner if they are
 * dealt to 4 in turn.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Assigned, Reassignment } from './assigned.ts';
import type { PartitionMap } from './partition-map.ts';

/** The owner after all planned moves. */
const holderOf = ({ owner, to }: Assigned): NodeId => to ?? owner;

export const holders = (map: PartitionMap<Assigned>): readonly NodeId[] =>
  [...new Set(map.map(holderOf))].toSorted();

/**
 * The partitions that the node requests until it has its share, each from the node that has most.
 */
export function movesToJoin(map: PartitionMap<Assigned>, node: NodeId): readonly Reassignment[] {
  const nodes = new Set([...holders(map), node]);
  const partitionsByHolder = Map.groupBy(map, holderOf);
  const missingCount =
    Math.floor(map.length / nodes.size) - (partitionsByHolder.get(node)?.length ?? 0);
  // One list of partitions for each other node. They are copies, because the loop pops from them.
  const donorLists = [...partitionsByHolder]
    .filter(([holder]) => holder !== node)
    .map(([, partitions]) => partitions.slice());
  const moves: Reassignment[] = [];
  while (moves.length < missingCount) {
    const [largest] = donorLists.toSorted((a, b) => b.length - a.length);
    const partition = largest?.pop();
    if (partition === undefined) break;
    // A partition that is already moving is skipped.
    if (partition.to === undefined)
      moves.push({ from: partition, owner: partition.owner, to: node });
  }
  return moves;
}

/**
 * Deals the node's partitions to the others in turn. `turn` is the index, among the other holders
 * in sorted order, of the first receiver.
 */
export function movesToLeave(
  map: PartitionMap<Assigned>,
  node: NodeId,
  turn: number,
): readonly Reassignment[] {
  const others = holders(map).filter((other) => other !== node);
  if (others.length === 0) return [];
  return map
    .filter(({ owner, to }) => owner === node && to === undefined)
    .map((from, n) => ({ from, owner: node, to: others[(turn + n) % others.length]! }));
}
