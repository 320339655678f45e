/** `stallSecondsMax`: a connected majority makes progress. The check `availability` judges it. */
import { hasAnyCheck, refusesLocally } from './checks.ts';
import type { PromiseDefinition } from './definition.ts';
import { stopsProgress } from './progress.ts';
import { isPositive } from './values.ts';

export const stallSecondsMax: PromiseDefinition<number> = {
  what: 'While a majority is up and connected, some client gets a response within this time',
  values: 'seconds',
  assumed: 'not judged',
  needs: 'a fault that outlasts the bound, and leaves a majority alone',

  expected: 'a number of seconds above 0',
  accepts: isPositive,
  samples: [4],

  // In `detection`, any node responds without a quorum, which hides a stall.
  isJudgedBy: (workload) => !refusesLocally(workload) && !hasAnyCheck(workload, 'detection'),
  // Every step waits for recovery, so any of them outlasts a stall.
  isTestedBy: ({ kind }) => kind !== 'calm',

  isBrokenBy: ({ finding }) => finding.type === 'stall',
  isDoubtedBy: stopsProgress,
};
