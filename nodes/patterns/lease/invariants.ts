/** The guarantees of a lease to its holder, checked in true time. */
import {
  eventInvariant,
  held,
  type InvariantResult,
  vacuous,
  violated,
} from '../../../src/core/seams/invariant.ts';
import { nsPerMs } from '../../../src/core/time.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

const leaseEventNames = ['started', 'lease-renewed', 'lease-revoked'] as const;

/**
 * The share of a lease's time that must have passed: a leader's clock may run up to 1.3 times as
 * fast as true time. Holders rely on no larger share.
 */
export const shareMin = 0.75;

/**
 * The time counts from when the first node applied the last renewal. A leader starts counting when
 * it applies the renewal itself or is elected, which is never earlier.
 */
export const leasesLastTheirTime = eventInvariant<(typeof leaseEventNames)[number]>({
  name: 'leases-last-their-time',
  description: 'no lease is revoked before its time has passed since the last renewal',
  reads: leaseEventNames,
  begin() {
    /** By lease and token, the first trace of the latest renewal. Every node traces each one. */
    const renewals = new Map<string, Traced<'lease-renewed'>>();
    const revoked = new Set<string>();
    let starts = 0;
    return {
      onEvent(event) {
        if (event.event === 'started') {
          starts++;
          return undefined;
        }
        const name = JSON.stringify([event.lease, event.token]);
        const last = renewals.get(name);
        if (event.event === 'lease-renewed') {
          if (last === undefined || event.renewal > last.renewal) renewals.set(name, event);
          return undefined;
        }
        // A revocation. Only the first node that traces it is judged.
        if (last === undefined || revoked.has(name)) return undefined;
        revoked.add(name);
        const problem = tooEarly(last, event);
        if (problem !== undefined) return problem;
      },
      atEnd() {
        if (starts === 0) return vacuous('no node was started');
        // Most workloads use no leases, so a run without revocations passes.
        return held(`${revoked.size} leases were revoked, none before its time`, revoked.size);
      },
    };
  },
});

function tooEarly(
  last: Traced<'lease-renewed'>,
  event: Traced<'lease-revoked'>,
): InvariantResult | undefined {
  const { lease, token, durationMs } = last;
  const lastedMs = (event.timeNs - last.timeNs) / nsPerMs;
  if (lastedMs >= durationMs * shareMin) return undefined;
  return violated(
    `lease ${lease} with token ${token} was revoked only ${Math.round(lastedMs)} ms after its last renewal, although its TTL is ${durationMs} ms`,
    [last, event],
  );
}
