/** The guarantees of gossip, as far as a user's events can prove them. */
import type { Observed } from '../../../src/core/model/observed.ts';
import { violated } from '../../../src/core/seams/invariant.ts';
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { eachStream } from '../observed-judges.ts';
import { fanOutKept, versionsNeverGoBack } from './invariants.ts';

/** Starts are not compared, because many systems keep even their own entries only in memory. */
export const observedVersionsNeverGoBack = observedInvariant({
  ...claimOf(versionsNeverGoBack),
  needs: {
    fields: { 'entry-known': ['owner', 'key', 'version'] },
    events: [['entry-known']],
    situation: 'a running node that replaces an entry',
    order: 'stream',
  },
  begin(group) {
    const known = new Map<string, Observed<'entry-known'>>();
    return {
      onEvent(event) {
        const { node, owner, key, version } = event;
        const id = JSON.stringify([group.streamOf(event), owner, key]);
        const before = known.get(id);
        known.set(id, event);
        if (before === undefined) return undefined;
        group.countCase();
        // An owner that has lost its data begins with low versions again.
        if (version >= before.version || !group.allKeptData(before, event)) return undefined;
        return violated(
          `${node} had write ${before.version} of ${owner} to ${key}, and replaced it by write ${version}`,
          [before, event],
        );
      },
    };
  },
});

export const observedFanOutKept = observedInvariant({
  ...claimOf(fanOutKept),
  needs: {
    fields: { 'gossip-round': ['digests', 'fanOut'] },
    events: [['gossip-round']],
    situation: 'a round of gossip',
    order: 'none',
  },
  begin: (group) => eachStream(group, fanOutKept),
});
