/** Registry entry of the pattern Low-Water Mark. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { lowWaterMarkBugs } from './bugs.ts';
import { lowWaterMarkClues } from './clues.ts';
import { lowWaterMarkEvents } from './events.ts';
import { discardedEntriesAreCovered, snapshotsAgree } from './invariants.ts';
import { observedDiscardsAreCovered, observedSnapshotsAgree } from './observed.ts';

export const lowWaterMarkPattern = {
  description: 'old entries are discarded once a snapshot includes them, so the log stays bounded',
  system: 'replicated-log',
  workload: 'register',
  nemeses: ['kill', 'partition'],
  options: {
    'segment-bytes-max': '2000',
    'snapshot-after-entries': '50',
    'entries-kept-below-snapshot': '10',
  },
  bugs: lowWaterMarkBugs,
  events: lowWaterMarkEvents,
  invariants: [discardedEntriesAreCovered, snapshotsAgree],
  observed: [observedDiscardsAreCovered, observedSnapshotsAgree],
  clues: lowWaterMarkClues,
} satisfies Pattern;
