/** The guarantees of a Lamport clock, as far as a user's events can prove them. */
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { eachStream } from '../observed-judges.ts';
import { timesFollowCauses } from './invariants.ts';

/** Starts are not compared: a time that was printed and never stored or sent may be given again. */
export const observedTimesFollowCauses = observedInvariant({
  ...claimOf(timesFollowCauses),
  needs: {
    fields: { 'time-given': ['time', 'received'] },
    events: [['time-given']],
    situation: 'a time that the clock gives',
    order: 'stream',
  },
  begin: (group) => eachStream(group, timesFollowCauses),
});
