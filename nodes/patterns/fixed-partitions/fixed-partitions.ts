/**
 * Fixed Partitions: each key belongs to one of a fixed number of partitions, and partitions are
 * assigned to nodes. When a node joins or leaves, whole partitions move, and no key changes its
 * partition.
 *
 * If a key's hash selected its node directly, adding one node would move nearly all keys: of the
 * hashes 0 to 11, taken modulo 3 and modulo 4, only 0, 1 and 2 stay where they are.
 *
 * The core, a small consensus cluster, has an entry with the owner of each partition.
 * A partition is stored on its owner's disk alone, so it never moves without the owner's help:
 *   1. the core's entry becomes `n4>n5`: n4 owns the partition and has to hand it over to n5;
 *   2. n4 accepts no more work on its keys, and waits until the work in progress is finished;
 *   3. n4 sends all versions to n5, and n5 has them on disk before it replies;
 *   4. n4 records the handover on its own disk, and changes the core's entry to `n5`. Ownership
 *      changes at that moment, and n5 serves once it has seen the entry.
 * Until step 4 n4 can take the partition back. After it, n4 serves only if the core's entry allows
 * it. No step depends on a clock.
 */
import { crc32 } from 'node:zlib';
import type { Env } from '../../sdk/env.ts';
import type { Locks } from '../two-phase-commit/locks.ts';
import type { Assigned } from './assigned.ts';
import type { PartitionMap } from './partition-map.ts';

/**
 * Computes a key's position: the string by which the partition map is searched. `partitions` is the
 * number of partitions in a complete map. Only a planted bug uses `map`.
 */
export type PositionOf = (key: string, partitions: number, map: PartitionMap<Assigned>) => string;

export const placeOf: PositionOf = (key, partitions) =>
  positionOfPartition(crc32(key) % partitions);

/** The position of a partition's keys. It is padded, so that positions sort like the numbers. */
export const positionOfPartition = (partition: number): string =>
  String(partition).padStart(9, '0');

/** For display: the partition's number, or the first key of a range. */
export const partitionName = (start: string): string =>
  /^\d+$/.test(start) ? String(Number(start)) : JSON.stringify(start);

/** The state of a handover, on the owner. */
export type HandoverState = 'not giving' | 'sends it' | 'has given it';

/** Whether an owner accepts work on the partition's keys. */
export type TakesWork = (state: HandoverState) => boolean;

export const takesWork: TakesWork = (state) => state === 'not giving';

/** How often an owner checks whether its partition is in use. */
const pollMs = 3;

/**
 * Resolves when no transaction holds or waits for a key of the partition; with false if that takes
 * longer than `msMax`.
 */
export type Drain = (
  env: Pick<Env, 'after' | 'monotonicNow'>,
  locks: Pick<Locks, 'wanted'>,
  isInPartition: (key: string) => boolean,
  msMax: number,
) => Promise<boolean>;

/** Polls, because many code paths release locks. */
export const drain: Drain = (env, locks, isInPartition, msMax) =>
  new Promise((resolve) => {
    const end = env.monotonicNow() + msMax;
    const poll = (): void => {
      const isFree = !locks.wanted().values().some(isInPartition);
      if (isFree || env.monotonicNow() >= end) resolve(isFree);
      else env.after(pollMs, poll);
    };
    poll();
  });
