/** Registry entry of the pattern Request Pipeline. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { requestPipelineBugs } from './bugs.ts';
import { requestPipelineClues } from './clues.ts';
import { requestPipelineEvents } from './events.ts';
import { requestsInFlightAreBounded } from './invariants.ts';
import { observedRequestsInFlightAreBounded } from './observed.ts';

export const requestPipelinePattern = {
  description:
    'several requests are in flight on one connection, and responses are matched by number',
  system: 'replicated-log',
  workload: 'register',
  nemeses: ['partition', 'pause'],
  bugs: requestPipelineBugs,
  events: requestPipelineEvents,
  invariants: [requestsInFlightAreBounded],
  observed: [observedRequestsInFlightAreBounded],
  clues: requestPipelineClues,
} satisfies Pattern;
