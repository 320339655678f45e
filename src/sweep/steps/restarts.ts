/** The steps that restart one node after the other, with the same version or with the next. */
import { isReplicated } from '../../../nemeses/roles.ts';
import { awaitCheckpoint } from '../context/waits.ts';
import { defineStep } from '../define-step.ts';
import { isJoint, survivesOneLoss } from '../planner/system.ts';
import { onceOnlyGroups } from '../../core/model/sweep.ts';

export const restarts = defineStep({
  name: 'restart',
  manual: {
    ids: ['restart:all'],
    what: 'The nodes are shut down gracefully and restarted, one at a time',
  },
  family: 'restarts',
  target: 'all',
  group: 'clocks, restart',
  columns: 'faults',
  faults: [{ family: 'restart' }],
  occasion: 'stop',
  seconds: 6,
  appliesTo: (role) => !isJoint(role),
  run: async ({ cluster, controls, role }) =>
    cluster.restart((await controls.membersOf(role)).order),
});

/**
 * A store whose data survives only the crash of a minority may keep it in memory, so each node must
 * have got its data back before the next one stops.
 */
export const restartsInTurn = defineStep({
  name: 'restart-in-turn',
  manual: {
    ids: ['restart-in-turn:one'],
    what: "Like `restart:all`, but the cluster recovers and is audited before the next node stops. It replaces that step under `durability: 'minority-kill'`",
  },
  family: 'restarts',
  target: 'one',
  group: 'clocks, restart',
  columns: 'faults',
  faults: [{ family: 'restart' }],
  seconds: 12,
  appliesTo: (role, { resolved }) =>
    resolved.system.declared?.durability === 'minority-kill' &&
    survivesOneLoss(role) &&
    !isJoint(role),
  async run({ cluster, controls, role }) {
    for (const node of (await controls.membersOf(role)).order) {
      await cluster.restart(node);
      await awaitCheckpoint(controls, 'audit');
    }
  },
});

/** The nodes stay at the next version, because `next` does not promise a way back. */
export const upgrades = defineStep({
  name: 'upgrade',
  manual: {
    ids: ['upgrade:all'],
    what: 'If the system declares a `next` version, one node after the other is killed and started with it. This step is the last',
    condition: 'a write is accepted when every node runs the next version',
    page: 'docs/reference/faults.md#a-rolling-upgrade',
  },
  target: 'all',
  group: onceOnlyGroups.versions,
  columns: 'faults',
  condition: 'a write is accepted when every node runs the next version',
  faults: [
    { family: 'upgrade' },
    { family: 'kill', target: (role) => (isReplicated(role) ? 'leader' : 'all') },
  ],
  seconds: 8,
  appliesTo: ({ name }, { resolved }) => resolved.system.roles[name]?.next !== undefined,
  async run({ cluster, controls, role }) {
    const { order } = await controls.membersOf(role);
    const { type } = await controls.faults.start('upgrade', { order, back: false });
    controls.record.isFinal = true;
    if (type === 'ok' && (await controls.load.requireWrites(5)))
      controls.observe(`the next version runs on ${role.nodes.join(', ')}`);
    await cluster.heal('upgrade');
  },
});
