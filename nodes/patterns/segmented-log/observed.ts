/** The guarantees of a segmented log, as far as a user's events can prove them. */
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { eachStream } from '../observed-judges.ts';
import { segmentsAreContiguous } from './invariants.ts';

export const observedSegmentsAreContiguous = observedInvariant({
  ...claimOf(segmentsAreContiguous),
  needs: {
    fields: { 'segment-begun': ['base', 'first', 'last'] },
    events: [['segment-begun']],
    situation: 'a new segment',
    order: 'none',
  },
  begin: (group) => eachStream(group, segmentsAreContiguous),
});
