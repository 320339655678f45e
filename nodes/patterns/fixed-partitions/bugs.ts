/** Wrong on purpose: partitions that change without their keys, or have two owners. */
import { crc32 } from 'node:zlib';
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import {
  positionOfPartition,
  type Drain,
  type PositionOf,
  type TakesWork,
} from './fixed-partitions.ts';
import { holders } from './planning.ts';

export const positionBugs = {
  'hash-mod-nodes': {
    mistake: 'takes the hash of a key modulo the number of nodes that have partitions',
    shows: { under: ['membership'], as: ['keys-keep-their-partition'] },
    part: (key, _, map) => positionOfPartition(crc32(key) % Math.max(1, holders(map).length)),
  },
} satisfies PlantedBugs<PositionOf>;

/** Owners that keep serving a partition that has moved. */
export const ownerBugs = {
  'old-owner-accepts': {
    mistake: 'accepts work on a partition until it learns that another node owns it',
    shows: { under: ['partition', 'membership'], as: ['one-partition-owner'] },
    part: () => true,
  },
} satisfies PlantedBugs<TakesWork>;

/** Owners that do not wait for transactions in progress. */
export const drainBugs = {
  'move-without-drain': {
    mistake: 'sends a partition away while transactions still hold its keys',
    shows: { under: ['partition', 'membership'], as: ['list-append'] },
    part: () => Promise.resolve(true),
  },
} satisfies PlantedBugs<Drain>;
