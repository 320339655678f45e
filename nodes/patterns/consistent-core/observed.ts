/** The guarantees of a consistent core, as far as a user's events can prove them. */
import { type Observed, precedes } from '../../../src/core/model/observed.ts';
import { violated } from '../../../src/core/seams/invariant.ts';
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { eachStream } from '../observed-judges.ts';
import { mapIsReadOnce, moversHaveLeases, ownersServe } from './invariants.ts';

/**
 * The revocation must be known to precede the check: the same process printed it earlier, or it had
 * arrived before the process was started.
 */
export const observedMoversHaveLeases = observedInvariant({
  ...claimOf(moversHaveLeases),
  needs: {
    fields: {
      'lease-consulted': ['lease', 'token'],
      'lease-revoked': ['lease', 'token'],
      reassigned: ['partition'],
    },
    events: [['lease-consulted'], ['lease-revoked'], ['reassigned']],
    situation: 'a move by a node whose lease is known to have been revoked before',
    order: 'nodes',
    complete: true,
    acrossRoles: true,
  },
  begin(group) {
    const checks = new Map<string, Observed<'lease-consulted'>>();
    /** By lease and token, the first revocation. */
    const revoked = new Map<string, Map<number, Observed<'lease-revoked'>>>();
    return {
      onEvent(event) {
        if (event.event === 'lease-consulted') return void checks.set(group.streamOf(event), event);
        if (event.event === 'lease-revoked') {
          const byToken = revoked.getOrInsertComputed(event.lease, () => new Map());
          return void byToken.getOrInsertComputed(event.token, () => event);
        }
        const check = checks.get(group.streamOf(event));
        if (check === undefined) return undefined;
        const earlier = [...(revoked.get(check.lease)?.values() ?? [])].filter(
          (each) => precedes(each, check) && group.allKeptData(each, check),
        );
        if (earlier.length > 0) group.countCase();
        const revocation = earlier.find(({ token }) => token === check.token);
        if (revocation === undefined) return undefined;
        return violated(
          `${event.node} took part in moving partition ${event.partition} after its lease was over`,
          [revocation, check, event],
        );
      },
    };
  },
});

/** Many correct owners stop serving when they lose the core. */
export const observedOwnersServe = observedInvariant({
  ...claimOf(ownersServe),
  needs: {
    fields: { 'own-key-refused': ['key', 'state'] },
    events: [['own-key-refused']],
    situation: 'an owner that refuses work',
    order: 'none',
    promised: true,
  },
  begin: (group) => eachStream(group, ownersServe),
});

/** Reading the whole map again is slow, but correct. */
export const observedMapIsReadOnce = observedInvariant({
  ...claimOf(mapIsReadOnce),
  needs: {
    fields: { 'map-read': [], 'changes-compacted': [] },
    events: [['map-read']],
    situation: 'a read of the whole map',
    order: 'stream',
    complete: true,
    promised: true,
  },
  begin: (group) => eachStream(group, mapIsReadOnce, ({ event }) => event === 'map-read'),
});
