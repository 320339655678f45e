/**
 * A write is on one replica only, because the other disks are slow. A client reads it there, and
 * the next one asks a quorum without that replica. The first read must have written it back.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import { defineStep } from '../../define-step.ts';
import { survivesOneLoss } from '../../planner/system.ts';
import { DirectedLoad } from '../elections/directed-load.ts';
import { exceptNodes } from '../elections/stage.ts';
import { follows } from './declared.ts';
import { awaitDiskHit } from './disk-hits.ts';
import { inRounds } from './rounds.ts';

/** Both reads must fit into one sync. */
const syncMs = 1500;
const writesWanted = 3;
const roundsMax = 2;

export const partialWrite = defineStep({
  name: 'partial-write',
  manual: {
    table: 'patterns',
    patterns: ['leaderless-quorum'],
    what: 'A client reads from the only node that has synced a write. The next read goes to a quorum without that node',
    finds: 'a read does not write the value back to a quorum',
  },
  target: 'one',
  group: 'disks',
  condition: 'the only node that has synced a write is read, and then a quorum without it',
  faults: [
    { family: 'slow-disk', target: 'majority' },
    { family: 'partition', target: 'one' },
  ],
  appliesTo: (role, run) =>
    survivesOneLoss(role) &&
    role.hasPeers &&
    role.servesClients &&
    follows(role, run, ['leaderless-quorum']),
  async run({ cluster, controls, role }) {
    await inRounds(controls, roundsMax, async () => {
      const { order, scope } = await controls.membersOf(role);
      const fast = order[0]!;
      const other = order[1]!;
      const load = new DirectedLoad(controls);
      await controls.load.hold();
      const slow = exceptNodes(order, fast);
      await cluster.inject('slow-disk', { target: 'all', ...scope, order: slow, syncMs });
      const seconds = controls.stopwatch();
      const writes = await load.strand(fast, writesWanted, { mustLead: false });
      const isSyncing = await awaitDiskHit(controls, other, 'slow', syncMs / 2000);
      const isInTime = isSyncing && 1000 * seconds() < syncMs;
      const readsBefore = await load.read(fast, writesWanted);
      await cluster.inject('partition', { shape: 'one', mode: 'disconnect', ...scope, order });
      const readsAfter = await load.read(other, writesWanted);
      await cluster.heal('slow-disk');
      await cluster.heal('partition');
      load.release();
      if (!isInTime || Math.min(writes, readsBefore, readsAfter) === 0) return;
      const evidence = `${fast} was read while ${other} synced ${counted(writes, 'write')}, and then ${other} without it`;
      controls.observe(evidence);
    });
    if (controls.record.observed === undefined)
      controls.notReached('no node was read while the others synced a write');
  },
});
