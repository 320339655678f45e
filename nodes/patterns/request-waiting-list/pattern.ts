/** Registry entry of the pattern Request Waiting List. */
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
