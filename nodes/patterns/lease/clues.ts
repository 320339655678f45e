/**
 * Finds clues about the node that ended a lease. A clue is a sentence that explains a finding from
 * the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). Its `evidence` is the events that broke an invariant. `only` filters events by
 * type. A clue's `[event, text]` pairs are drawn in the report.
 */
import { durationText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, only } from '../../../src/core/seams/clue.ts';

/**
 * When a lease was revoked too early: reports which node declared it expired, and whether that node
 * had just become the leader or no longer led.
 */
const expiry = clueFinder({
  name: 'expiry',
  reads: ['lease-expired', 'leader-elected'],
  *find(events, { type, evidence }) {
    const [revoked] = only(evidence, 'lease-revoked');
    if (type !== 'leases-last-their-time' || revoked === undefined) return;
    const expired = only(events, 'lease-expired').findLast(
      ({ lease, token, timeNs }) =>
        lease === revoked.lease && token === revoked.token && timeNs <= revoked.timeNs,
    );
    if (expired === undefined) return;
    const elected = only(events, 'leader-elected').findLast(
      ({ timeNs }) => timeNs <= expired.timeNs,
    );
    if (elected === undefined) return;
    const since = durationText(expired.timeNs - elected.timeNs);
    const role =
      elected.node === expired.node
        ? `${since} after it became the leader`
        : `when it no longer led: ${elected.node} had been elected ${since} before`;
    yield clue(`${expired.node} declared the lease expired ${role}`, [
      expired,
      `declared lease ${expired.lease} expired`,
    ]);
  },
});

export const leaseClues = [expiry];
