/** The guarantees of a low-water mark, as far as a user's events can prove them. */
import type { Observed } from '../../../src/core/model/observed.ts';
import { violated } from '../../../src/core/seams/invariant.ts';
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { agreeing } from '../observed-judges.ts';
import { discardedEntriesAreCovered, snapshotsAgree } from './invariants.ts';

/** A restarted node may have a snapshot whose line was lost, until it prints one itself. */
export const observedDiscardsAreCovered = observedInvariant({
  ...claimOf(discardedEntriesAreCovered),
  needs: {
    fields: { 'segments-discarded': ['first'], 'snapshot-durable': ['index'] },
    events: [['segments-discarded'], ['snapshot-durable']],
    situation: 'a node that discards entries',
    order: 'stream',
    complete: true,
  },
  begin(group) {
    const newest = new Map<string, Observed<'snapshot-durable'>>();
    return {
      onEvent(event) {
        const stream = group.streamOf(event);
        const snapshot = newest.get(stream);
        if (event.event === 'snapshot-durable') {
          if (event.index >= (snapshot?.index ?? 0)) newest.set(stream, event);
          return undefined;
        }
        if (snapshot === undefined) return undefined;
        group.countCase();
        if (event.first <= snapshot.index + 1) return undefined;
        return violated(
          `${event.node} discarded its log up to entry ${event.first - 1}, and its snapshot on disk has entries up to ${snapshot.index}`,
          [snapshot, event],
        );
      },
    };
  },
});

export const observedSnapshotsAgree = observedInvariant({
  ...claimOf(snapshotsAgree),
  needs: {
    fields: { 'snapshot-durable': ['index', 'digest'] },
    events: [['snapshot-durable']],
    situation: 'a second snapshot at one index',
    order: 'none',
  },
  begin: (group) =>
    agreeing<'snapshot-durable'>(group, {
      subjectOf: ({ index }) => index,
      valueOf: ({ digest }) => digest,
      describe: (first, other) =>
        `the snapshots of ${first.node} and ${other.node} at entry ${first.index} differ`,
    }),
});
