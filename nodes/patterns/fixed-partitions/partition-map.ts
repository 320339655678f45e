/**
 * The map of partitions: from the position of a key to its partition and the partition's owner.
 *
 * Positions are strings in lexical order. A partition extends from its start to the next start, so
 * there are no gaps or overlaps, and adding a start splits a partition in two. The map does not
 * know how a key's position is computed, for example by a hash.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';

export interface Partition {
  /** Its first position, which identifies it. */
  readonly start: string;
  readonly owner: NodeId;
}

/** Partitions in the order of their starts. */
export type PartitionMap<P extends Partition = Partition> = readonly P[];

/** The partition that contains this position; undefined before the first start. */
export const partitionAt = <P extends Partition>(
  map: PartitionMap<P>,
  position: string,
): P | undefined => map.findLast(({ start }) => start <= position);

/** The map with this partition added, or replacing the one with the same start. */
export function withPartition<P extends Partition>(
  map: PartitionMap<P>,
  added: P,
): PartitionMap<P> {
  const before = map.filter(({ start }) => start < added.start);
  const after = map.filter(({ start }) => start > added.start);
  return [...before, added, ...after];
}
