/** Registry entry of the pattern Fixed Partitions. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { drainBugs, ownerBugs, positionBugs } from './bugs.ts';
import { fixedPartitionsClues } from './clues.ts';
import { fixedPartitionsEvents } from './events.ts';
import { joinsMoveTheirShare, keysKeepTheirPartition, onePartitionOwner } from './invariants.ts';
import {
  observedJoinsMoveTheirShare,
  observedKeysKeepTheirPartition,
  observedOnePartitionOwner,
  oldOwnersStop,
} from './observed.ts';

export const fixedPartitionsPattern = {
  description:
    'keys are in partitions whose number never changes, and whole partitions move between nodes',
  system: 'partitioned-store',
  workload: 'append',
  nemeses: ['membership', 'partition', 'kill'],
  options: { 'move-every-ms': '200' },
  bugs: { ...positionBugs, ...ownerBugs, ...drainBugs },
  events: fixedPartitionsEvents,
  invariants: [onePartitionOwner, keysKeepTheirPartition, joinsMoveTheirShare],
  observed: [
    observedOnePartitionOwner,
    oldOwnersStop,
    observedKeysKeepTheirPartition,
    observedJoinsMoveTheirShare,
  ],
  clues: fixedPartitionsClues,
} satisfies Pattern;
