/**
 * No peer can connect to the leader, while its own connections work, as behind a wrong firewall
 * rule. Where responses travel on the peers' connections, it commits nothing, and its heartbeats
 * prevent an election. `partition:deaf-leader` also silences its own connections, so there a
 * transport that closes them makes up for a leader that never steps down.
 */
import { evidenceOf } from '../../../core/faults/evidence.ts';
import { defineStep } from '../../define-step.ts';
import { survivesOneLoss } from '../../planner/system.ts';
import { follows } from './declared.ts';

export const unreachableLeader = defineStep({
  name: 'unreachable',
  manual: {
    table: 'patterns',
    patterns: ['leader-and-followers', 'paxos'],
    what: 'No peer can connect to the leader, while the connections that it opens still work. The system must set `stallSecondsMax`',
    finds: 'a leader that can commit nothing never steps down',
  },
  target: 'leader',
  group: 'deposed',
  condition: 'no peer can connect to the leader until writes resume, or the stall bound is over',
  faults: [{ family: 'partition', target: 'deaf-leader' }],
  // Without a bound, nothing judges a stall.
  appliesTo: (role, run) =>
    survivesOneLoss(role) &&
    role.hasPeers &&
    run.resolved.system.stallSecondsMax?.(run.plan.options) !== undefined &&
    follows(role, run, ['leader-and-followers', 'paxos']),
  async run({ cluster, controls, role }) {
    const { environment, timings, traffic } = controls;
    const { order, scope } = await controls.membersOf(role);
    const cut = { shape: 'deaf-leader', mode: 'disconnect', ...scope, order } as const;
    const { hitsLeader, leader } = evidenceOf(
      (await controls.faults.start('partition', cut)).value,
    );
    const seconds = controls.stopwatch();
    const { acceptedWritesAt } = traffic.fromNow();
    const secondsMax = environment.stallSecondsMax! + timings.outageSeconds(role);
    const goesOn = await controls.waitFor(() => acceptedWritesAt.size > 0, secondsMax);
    const outcome = `${goesOn ? 'a write was accepted after' : 'no write was accepted for'} ${seconds().toFixed(1)} s`;
    await cluster.heal('partition');
    if (hitsLeader !== true) return controls.notReached('the nodes agreed on no leader');
    controls.observe(`no peer could connect to ${leader}; ${outcome}`);
  },
});
