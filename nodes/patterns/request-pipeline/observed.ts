/** The guarantees of a pipeline, as far as a user's events can prove them. */
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { eachStream } from '../observed-judges.ts';
import { requestsInFlightAreBounded } from './invariants.ts';

export const observedRequestsInFlightAreBounded = observedInvariant({
  ...claimOf(requestsInFlightAreBounded),
  needs: {
    fields: { 'requests-in-flight': ['peer', 'count', 'limit'] },
    events: [['requests-in-flight']],
    situation: 'a count of outstanding requests',
    order: 'none',
  },
  begin: (group) => eachStream(group, requestsInFlightAreBounded),
});
