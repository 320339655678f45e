/** The guarantees of key ranges, as far as a user's events can prove them. */
import type { Observed } from '../../../src/core/model/observed.ts';
import { violated } from '../../../src/core/seams/invariant.ts';
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { oneOwner } from '../fixed-partitions/observed.ts';
import { isLater, oneOwnerForAKey, rangesDoNotOverlap } from './invariants.ts';

type Split = Observed<'range-split'>;

/** Optional, because a system that merges ranges may split across an earlier boundary. */
export const observedRangesDoNotOverlap = observedInvariant({
  ...claimOf(rangesDoNotOverlap),
  needs: {
    fields: { 'range-split': ['range', 'at'] },
    events: [['range-split']],
    situation: 'a second split',
    order: 'stream',
    promised: true,
  },
  begin(group) {
    const splits: Split[] = [];
    return {
      onEvent(split) {
        const { node, range, at } = split;
        // Replicas, and a node that replays its log, report the same split again.
        if (splits.some((other) => other.range === range && other.at === at)) return undefined;
        if (splits.length > 0) group.countCase();
        const crossed = splits.find((other) => {
          const isInOrder = group.streamOf(other) === group.streamOf(split);
          return cannotFollow(split, other) && (isInOrder || cannotFollow(other, split));
        });
        splits.push(split);
        if (crossed === undefined || !group.allKeptData(crossed, split)) return undefined;
        return violated(
          `${node} split the range from "${range}" at ${at}, which overlaps the split of "${crossed.range}" at ${crossed.at}`,
          [crossed, split],
        );
      },
    };
  },
});

/** Whether `split` reaches across a boundary that exists after `earlier`. */
const cannotFollow = (split: Split, earlier: Split): boolean =>
  [earlier.range, earlier.at].some((boundary) => boundary > split.range && boundary <= split.at);

/** A higher start shows a later range only in a system that promises not to merge ranges. */
export const observedOneOwnerForAKey = observedInvariant({
  ...claimOf(oneOwnerForAKey),
  needs: {
    fields: { 'key-used': ['key', 'partition', 'change'], 'invariant-promised': ['name'] },
    events: [['key-used']],
    situation: 'a key that is used again',
    order: 'nodes',
  },
  begin(group) {
    let onlySplits = false;
    const judge = oneOwner(group, {
      subjectOf: ({ key }) => `key ${key}`,
      isLater: (a, b) => (onlySplits || a.partition === b.partition) && isLater(a, b),
    });
    return {
      onEvent(event) {
        if (event.event === 'key-used') return judge.onEvent(event);
        onlySplits ||= event.name === rangesDoNotOverlap.name;
        return undefined;
      },
    };
  },
});
