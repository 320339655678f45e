/**
 * A node's syncs take longer than its peers wait for a heartbeat. If its heartbeats queue behind
 * its writes, they take it for dead.
 */
import { isReplicated } from '../../../../nemeses/roles.ts';
import { defineStep } from '../../define-step.ts';
import { follows } from './declared.ts';
import { awaitDiskHit } from './disk-hits.ts';

export const stalledDisk = defineStep({
  name: 'stalled-disk',
  manual: {
    table: 'patterns',
    patterns: ['heartbeat'],
    what: "A follower's syncs take longer than an election",
    finds: 'heartbeats wait for the disk. The workload `detection` shows this',
  },
  target: 'one',
  group: 'disks',
  condition: "a follower's sync takes longer than an election",
  faults: [{ family: 'slow-disk', target: 'follower' }],
  appliesTo: (role, run) => isReplicated(role) && follows(role, run, ['heartbeat']),
  async run({ cluster, until, controls, role }) {
    const { order, scope } = await controls.membersOf(role);
    const node = order[0]!;
    const seconds = controls.timings.outageSeconds(role);
    // The step before this one is a valid reason for a suspicion until then.
    await until.elapsed(controls.environment.outageSecondsMin);
    const syncMs = Math.round(1000 * seconds);
    await cluster.inject('slow-disk', { target: 'one', ...scope, order, syncMs });
    const isStalled = await awaitDiskHit(controls, node, 'slow', 2 * seconds);
    await cluster.heal('slow-disk');
    if (!isStalled) return controls.notReached(`${node} did not sync`);
    await until.elapsed(seconds);
    controls.observe(`a sync of ${node} took ${seconds.toFixed(1)} s`);
  },
});
