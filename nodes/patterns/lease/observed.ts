/** The guarantees of a lease, as far as a user's events can prove them. */
import { ruleInvariant } from '../../../src/core/event-rules/rule-invariant.ts';
import type { Observed } from '../../../src/core/model/observed.ts';
import { violated } from '../../../src/core/seams/invariant.ts';
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { leasesLastTheirTime, shareMin } from './invariants.ts';

/**
 * The arrival of two lines does not say how far apart they were printed, so the node's monotonic
 * clock measures the time. A renewal may shorten a lease, so none may be missing.
 */
export const observedLeasesLastTheirTime = observedInvariant({
  ...claimOf(leasesLastTheirTime),
  needs: {
    fields: {
      'lease-timer-set': ['lease', 'durationMs', 'clockMs'],
      'lease-timer-fired': ['lease', 'clockMs'],
    },
    events: [['lease-timer-set'], ['lease-timer-fired']],
    situation: 'a lease that expires',
    order: 'stream',
    complete: true,
  },
  begin(group) {
    const timers = new Map<string, Observed<'lease-timer-set'>>();
    return {
      onEvent(event) {
        const id = JSON.stringify([group.streamOf(event), event.lease]);
        if (event.event === 'lease-timer-set') return void timers.set(id, event);
        const timer = timers.get(id);
        if (timer === undefined) return undefined;
        timers.delete(id);
        group.countCase();
        const lastedMs = event.clockMs - timer.clockMs;
        if (lastedMs >= timer.durationMs * shareMin) return undefined;
        return violated(
          `${event.node} considered lease ${event.lease} expired ${Math.round(lastedMs)} ms after its last renewal, and it lasts ${timer.durationMs} ms`,
          [timer, event],
        );
      },
    };
  },
});

export const revokedLeasesStayRevoked = observedInvariant({
  name: 'revoked-leases-stay-revoked',
  description: 'no node grants or renews a lease under a token that it has revoked',
  needs: {
    fields: { 'lease-renewed': ['lease', 'token'], 'lease-revoked': ['lease', 'token'] },
    events: [['lease-renewed'], ['lease-revoked']],
    situation: 'a lease that is granted or renewed after a revocation',
    order: 'stream',
  },
  begin(group) {
    /** By stream and lease, and then by token. A restarted node may replay its log. */
    const revoked = new Map<string, Map<number, Observed>>();
    return {
      onEvent(event) {
        const { node, lease, token } = event;
        const id = JSON.stringify([group.streamOf(event), lease]);
        if (event.event === 'lease-revoked')
          return void revoked.getOrInsertComputed(id, () => new Map()).set(token, event);
        if (revoked.has(id)) group.countCase();
        const revocation = revoked.get(id)?.get(token);
        if (revocation === undefined) return undefined;
        const summary = `${node} renewed lease ${lease} with token ${token}, which it had revoked`;
        return violated(summary, [revocation, event]);
      },
    };
  },
});

export const oneHolder = ruleInvariant(
  {
    name: 'one-holder',
    kind: 'one-at-a-time',
    acquired: 'lock-acquired',
    acted: ['lock-used'],
    released: ['lock-released'],
    generation: 'generation',
    by: ['lock'],
    isOnDemand: false,
  },
  { description: 'a lock has one holder at a time, and an election has one again after a fault' },
);
