/** Registry entry of the pattern Request Waiting List. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { correlationBugs, requestWaitingListBugs } from './bugs.ts';
import { requestWaitingListClues } from './clues.ts';
import { requestWaitingListEvents } from './events.ts';
import { oneResponse } from './invariants.ts';
import { observedOneResponse } from './observed.ts';

export const requestWaitingListPattern = {
  description: 'a request waits until enough nodes have replied, and gets one response or expires',
  system: 'replicated-log',
  workload: 'register',
  nemeses: ['succession', 'kill', 'partition'],
  bugs: { ...requestWaitingListBugs, ...correlationBugs },
  events: requestWaitingListEvents,
  invariants: [oneResponse],
  observed: [observedOneResponse],
  clues: requestWaitingListClues,
} satisfies Pattern;
