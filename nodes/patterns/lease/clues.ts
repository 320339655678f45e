/**
 * Finds clues about the node that ended a lease. A clue is a sentence that explains a finding from
 * the nodes' traces.
 */
import { durationText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, only } from '../../../src/core/seams/clue.ts';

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
