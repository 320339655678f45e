/** Registry entry of the pattern Hybrid Clock. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { timesFollowCauses } from '../lamport-clock/invariants.ts';
import { clientTimeBugs, hybridClockBugs } from './bugs.ts';
import { hybridClockClues } from './clues.ts';
import { hybridClockEvents } from './events.ts';
import { timesComeFromDates } from './invariants.ts';
import { observedTimesFollowCauses } from '../lamport-clock/observed.ts';
import { observedTimesComeFromDates } from './observed.ts';

export const hybridClockPattern = {
  description: "times that follow cause and effect, and stay close to the hosts' clocks",
  system: 'partitioned-store',
  workload: 'causal',
  nemeses: ['clock', 'kill'],
  bugs: { ...hybridClockBugs, ...clientTimeBugs },
  events: hybridClockEvents,
  invariants: [timesFollowCauses, timesComeFromDates],
  observed: [observedTimesFollowCauses, observedTimesComeFromDates],
  clues: hybridClockClues,
} satisfies Pattern;
