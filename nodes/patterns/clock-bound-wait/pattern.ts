/** Registry entry of the pattern Clock-Bound Wait. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { clockBoundWaitBugs, uncertainClockBugs } from './bugs.ts';
import { clockBoundWaitClues } from './clues.ts';
import { clockBoundWaitEvents } from './events.ts';
import { reportedTimesAreOver } from './invariants.ts';
import { observedReportedTimesAreOver } from './observed.ts';

export const clockBoundWaitPattern = {
  description:
    'transactions wait until their times have passed on every clock, so that later ones have later times',
  system: 'partitioned-store',
  workload: 'external',
  nemeses: ['clock', 'partition', 'kill'],
  // The pattern guarantees nothing while most clocks are wrong.
  options: { clock: 'bounded', 'clock.target': 'minority' },
  bugs: { ...clockBoundWaitBugs, ...uncertainClockBugs },
  events: clockBoundWaitEvents,
  invariants: [reportedTimesAreOver],
  observed: [observedReportedTimesAreOver],
  clues: clockBoundWaitClues,
} satisfies Pattern;
