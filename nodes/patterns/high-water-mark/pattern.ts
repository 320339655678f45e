/** Registry entry of the pattern High-Water Mark. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { conflictingSuffixBugs, highWaterMarkBugs, truncationBugs } from './bugs.ts';
import { highWaterMarkClues } from './clues.ts';
import { committedEntriesStay } from './committed-entries-stay.ts';
import { highWaterMarkEvents } from './events.ts';
import { committedEntriesAgree, highWaterMarkNeverGoesBack } from './invariants.ts';
import {
  observedEntriesAgree,
  observedEntriesStay,
  observedMarkNeverGoesBack,
} from './observed.ts';
import { replicaStatesAgree } from './replica-states-agree.ts';

export const highWaterMarkPattern = {
  description: 'clients see only the part of the log that a quorum has on disk',
  system: 'replicated-log',
  workload: 'register',
  nemeses: ['succession', 'partition'],
  bugs: { ...highWaterMarkBugs, ...conflictingSuffixBugs, ...truncationBugs },
  events: highWaterMarkEvents,
  invariants: [committedEntriesAgree, committedEntriesStay, highWaterMarkNeverGoesBack],
  observed: [
    observedEntriesAgree,
    observedMarkNeverGoesBack,
    observedEntriesStay,
    replicaStatesAgree,
  ],
  clues: highWaterMarkClues,
} satisfies Pattern;
