/** The guarantees of a waiting list, as far as a user's events can prove them. */
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { eachStream } from '../observed-judges.ts';
import { oneResponse } from './invariants.ts';

export const observedOneResponse = observedInvariant({
  ...claimOf(oneResponse),
  needs: {
    fields: { 'request-answered': ['request', 'index'] },
    events: [['request-answered']],
    situation: 'a response to a waiting request',
    order: 'none',
    complete: true,
  },
  begin: (group) => eachStream(group, oneResponse),
});
