/**
 * A leader sleeps for longer than its clients' leases, while they renew them with its successor.
 * It must not revoke them when it wakes. It then sleeps again: a timer that survived its term now
 * fires on a follower, which forwards the revocation
 * (https://github.com/etcd-io/etcd/issues/15247).
 */
import { defineStep } from '../../define-step.ts';
import { survivesOneLoss } from '../../planner/system.ts';
import { awaitNewLeader } from '../failover.ts';
import { follows } from './declared.ts';
import { beyondLeaseSeconds } from './lease-time.ts';
import { inRounds } from './rounds.ts';

/** Time for a revocation to be committed before the holder releases its lock. */
const revocationSeconds = 0.5;
/** The holders of a round may all be clients of the sleeping node, and lose their leases. */
const roundsMax = 3;

export const outlivedLease = defineStep({
  name: 'outlived-lease',
  manual: {
    table: 'patterns',
    patterns: ['lease'],
    what: "A leader is paused for longer than its clients' leases, and paused again once it is a follower",
    finds: 'a deposed leader revokes leases',
  },
  target: 'leader',
  group: 'deposed',
  condition: 'a leader is replaced while it is paused for longer than a lease',
  faults: ['leader', 'follower'].map((target) => ({ family: 'pause', target })),
  appliesTo: (role, run) => survivesOneLoss(role) && follows(role, run, ['lease']),
  async run({ cluster, until, load, controls, role }) {
    const { leader, scope } = await controls.membersOf(role);
    if (leader === undefined) return controls.notReached('the nodes agreed on no leader');
    const pauseSeconds = beyondLeaseSeconds(controls);
    await inRounds(controls, roundsMax, async (round) => {
      // Clients keep their locks while the load is held.
      load.hold();
      await cluster.inject('pause', { target: 'one', ...scope, order: [leader] });
      const [successor] = await Promise.all([
        round === 0 ? awaitNewLeader(controls, role, leader) : undefined,
        until.elapsed(pauseSeconds),
      ]);
      await cluster.heal('pause');
      await until.elapsed(revocationSeconds);
      load.usual();
      if (successor === undefined) return;
      const evidence = `${successor} took over while ${leader} was paused for ${pauseSeconds.toFixed(1)} s`;
      controls.observe(evidence);
    });
  },
});
