/**
 * Computes the position of a key in the map of partitions: its hash, or the key itself if
 * partitions are ranges.
 */
import type { Assigned } from '../patterns/fixed-partitions/assigned.ts';
import { positionOfPartition } from '../patterns/fixed-partitions/fixed-partitions.ts';
import type { PartitionMap } from '../patterns/fixed-partitions/partition-map.ts';
import type { Options } from './options.ts';
import type { Parts } from './parts.ts';

export type PositionIn = (map: PartitionMap<Assigned>, key: string) => string;

export const positionsBy = (
  { hasRanges, partitions }: Pick<Options, 'hasRanges' | 'partitions'>,
  { placeOf }: Pick<Parts, 'placeOf'>,
): PositionIn => (hasRanges ? (_, key) => key : (map, key) => placeOf(key, partitions, map));

/** The starts of a new store's partitions. With ranges there is one partition, of all keys. */
export const firstStarts = ({
  hasRanges,
  partitions,
}: Pick<Options, 'hasRanges' | 'partitions'>): readonly string[] =>
  hasRanges ? [''] : Array.from({ length: partitions }, (_, number) => positionOfPartition(number));
