/** Registry entry of the pattern Lamport Clock. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { lamportClockBugs } from './bugs.ts';
import { lamportClockEvents } from './events.ts';
import { timesFollowCauses } from './invariants.ts';
import { observedTimesFollowCauses } from './observed.ts';

export const lamportClockPattern = {
  description: 'a counter in every message, so that the cause of an event has a lower time',
  system: 'quorum-store',
  workload: 'causal',
  nemeses: ['kill', 'partition'],
  bugs: lamportClockBugs,
  events: lamportClockEvents,
  invariants: [timesFollowCauses],
  observed: [observedTimesFollowCauses],
} satisfies Pattern;
