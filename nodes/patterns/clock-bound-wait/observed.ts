/** The guarantees of clock-bound wait, as far as a user's events can prove them. */
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { eachStream } from '../observed-judges.ts';
import { reportedTimesAreOver } from './invariants.ts';

export const observedReportedTimesAreOver = observedInvariant({
  ...claimOf(reportedTimesAreOver),
  needs: {
    fields: { 'time-told': ['time', 'leftMs'] },
    events: [['time-told']],
    situation: 'an acknowledged transaction',
    order: 'none',
  },
  begin: (group) => eachStream(group, reportedTimesAreOver),
});
