/** The guarantees of a high-water mark, as far as the events of a user's system can prove them. */
import { isFromStatus, type Observed, precedes } from '../../../src/core/model/observed.ts';
import { violated } from '../../../src/core/seams/invariant.ts';
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { agreeing } from '../observed-judges.ts';
import { committedEntriesStay } from './committed-entries-stay.ts';
import { committedEntriesAgree, highWaterMarkNeverGoesBack } from './invariants.ts';

type Commit = Observed<'high-water-mark-moved' | 'entry-applied'>;

const indexOf = (commit: Commit): number =>
  commit.event === 'entry-applied' ? commit.index : commit.mark;

/** Generations are not compared: Paxos may commit one command under several. */
export const observedEntriesAgree = observedInvariant({
  ...claimOf(committedEntriesAgree),
  needs: {
    fields: { 'entry-applied': ['index', 'digest'] },
    events: [['entry-applied']],
    situation: 'an index that is applied again, by another node or after a restart',
    order: 'none',
  },
  begin: (group) =>
    agreeing<'entry-applied'>(group, {
      subjectOf: ({ index }) => index,
      valueOf: ({ digest }) => digest,
      describe: (first, other) =>
        `at index ${first.index}, ${first.node} applied the entry ${first.digest}, and ${other.node} the entry ${other.digest}`,
    }),
});

/**
 * An entry above the last observed mark proves nothing, because a move may be missing. A later mark
 * below the entry does.
 */
export const observedMarkNeverGoesBack = observedInvariant({
  ...claimOf(highWaterMarkNeverGoesBack),
  needs: {
    fields: { 'high-water-mark-moved': ['mark'], 'entry-applied': ['index'] },
    events: [['high-water-mark-moved']],
    situation: 'a running node that shows its mark again',
    order: 'stream',
  },
  begin(group) {
    const highest = new Map<string, Commit>();
    return {
      onEvent(event) {
        const stream = group.streamOf(event);
        const earlier = highest.get(stream);
        // Before its first mark, a node may replay entries that it knew to be committed.
        if (earlier === undefined && event.event === 'entry-applied') return undefined;
        // A server that is not serving may report 0.
        if (indexOf(event) === 0 && isFromStatus(event)) return undefined;
        if (earlier === undefined || indexOf(event) > indexOf(earlier)) highest.set(stream, event);
        if (event.event === 'entry-applied' || !earlier || !precedes(earlier, event))
          return undefined;
        group.countCase();
        if (event.mark >= indexOf(earlier)) return undefined;
        return violated(
          earlier.event === 'entry-applied'
            ? `${event.node} applied entry ${earlier.index}, above its high-water mark ${event.mark}`
            : `the high-water mark of ${event.node} went back from ${earlier.mark} to ${event.mark}`,
          [earlier, event],
        );
      },
    };
  },
});

/**
 * Only what the process itself knew to be committed counts. After a restart its disk may still have
 * an old suffix, which it had replaced in memory before it moved its mark.
 */
export const observedEntriesStay = observedInvariant({
  ...claimOf(committedEntriesStay),
  needs: {
    fields: {
      'suffix-cut': ['index'],
      'high-water-mark-moved': ['mark'],
      'entry-applied': ['index'],
    },
    events: [['suffix-cut'], ['high-water-mark-moved', 'entry-applied']],
    situation: 'a node that logs a commit and later cuts its log',
    order: 'stream',
  },
  begin(group) {
    const highest = new Map<string, Commit>();
    return {
      onEvent(event) {
        const stream = group.streamOf(event);
        const commit = highest.get(stream);
        if (event.event !== 'suffix-cut') {
          if (commit === undefined || indexOf(event) > indexOf(commit)) highest.set(stream, event);
          return undefined;
        }
        if (commit === undefined || !precedes(commit, event)) return undefined;
        group.countCase();
        if (event.index > indexOf(commit)) return undefined;
        return violated(
          `${event.node} removed entry ${event.index} from its log, which was committed up to ${indexOf(commit)}`,
          [commit, event],
        );
      },
    };
  },
});
