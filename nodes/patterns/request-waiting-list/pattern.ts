/**
 * Registry entry of the pattern Request Waiting List.
 *
 * `--pattern` runs the `system`, `workload` and `nemeses` (fault injectors) named here. `bugs` are
 * faulty variants for `--bug`, and `events` are what the pattern's code traces. `invariants` are
 * checked on the traces, and `clues` explain findings from them.
 */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { correlationBugs, requestWaitingListBugs } from './bugs.ts';
import { requestWaitingListClues } from './clues.ts';
import { requestWaitingListEvents } from './events.ts';
import { answeredOnce } from './invariants.ts';

export const requestWaitingListPattern = {
  description: 'a request waits until enough nodes have replied, and gets one response or expires',
  system: 'replicated-log',
  workload: 'register',
  nemeses: ['succession', 'kill', 'partition'],
  bugs: { ...requestWaitingListBugs, ...correlationBugs },
  events: requestWaitingListEvents,
  invariants: [answeredOnce],
  clues: requestWaitingListClues,
} satisfies Pattern;
