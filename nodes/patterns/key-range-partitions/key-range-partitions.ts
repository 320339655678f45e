/**
 * Key-Range Partitions: a partition has the keys from its start up to the next start, in key order.
 * So a scan reads only the few partitions that have its keys, where hashes would scatter them over
 * all partitions.
 *
 * The distribution of keys is not known in advance, so there is one range at first. The owner of a
 * range that has many keys or is used heavily splits it: it adds a start in the middle, with itself
 * as the owner. That is a single change of the map, and no key moves. Later the new range can be
 * moved to another node like any partition.
 *
 * The map is stored in the core, a small consensus cluster. A split that was started is always
 * completed, however long the core's reply takes, and until then the range is not moved:
 *   n4 asks the core for the new range `m`, gets no reply, and assumes that the split failed;
 *   it gives the whole range to n5, with all keys from `m` on;
 *   the request arrives late: now `m` belongs to n4, which has none of its keys any more.
 */
import type { Assigned } from '../fixed-partitions/assigned.ts';
import { partitionAt, type PartitionMap } from '../fixed-partitions/partition-map.ts';

/**
 * Finds the range of a key. `atStart` is the map that was on the node's disk when it started. Only
 * a planted bug uses it.
 */
export type RangeOf = (
  map: PartitionMap<Assigned>,
  key: string,
  atStart: PartitionMap<Assigned>,
) => Assigned | undefined;

export const rangeOf: RangeOf = (map, key) => partitionAt(map, key);

/**
 * Called when a node starts: returns the split keys of the splits that have to be completed.
 * `pending` are splits that the core may or may not have recorded; `values` and `map` are the
 * node's stored state.
 */
export type ResumeSplits = (
  pending: Set<string>,
  values: { discard(matches: (key: string) => boolean): void },
  map: PartitionMap<Assigned>,
) => readonly string[];

/** Completes every pending split. Only a planted bug uses the other arguments. */
export const resumeSplits: ResumeSplits = (pending) => [...pending];
