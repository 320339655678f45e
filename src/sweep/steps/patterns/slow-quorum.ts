/**
 * Every majority includes a slow disk, and the leader has one. A node that counts its own copy
 * before that is durable acknowledges writes which only the fast minority has. The slow nodes then
 * lose power, and continue without the others.
 */
import { majorityOf } from '../../../core/model/ids.ts';
import { Unreached } from '../../unreached.ts';
import { electionScenario } from '../elections/election-scenario.ts';
import { exceptNodes, groupText } from '../elections/stage.ts';
import { slowSyncMs } from '../node-faults.ts';
import { awaitDiskHit } from './disk-hits.ts';

export const slowQuorum = electionScenario({
  name: 'slow-quorum',
  what: 'A majority has slow disks, loses power just after some writes, and continues without the other nodes',
  finds: 'a copy counts towards the quorum before it is synced',
  group: 'disks',
  patterns: ['high-water-mark', 'quorum'],
  condition: 'a majority with slow disks acknowledges writes, loses power, and continues alone',
  faults: ['slow-disk', 'power-loss'].map((family) => ({ family, target: 'majority' })),
  attemptsMax: 2,
  async play(stage) {
    const { controls, role, first, load } = stage;
    const { order, scope } = await controls.membersOf(role);
    const slow = [first.node, ...exceptNodes(order, first.node)].slice(0, majorityOf(order.length));
    const aim = { target: 'all', ...scope, order: slow } as const;
    await controls.faults.start('slow-disk', { ...aim, syncMs: slowSyncMs });
    const accepted = await load.write(first.node, 4);
    const wasSlow = await awaitDiskHit(controls, first.node, 'slow', 0);
    await controls.faults.start('power-loss', aim);
    await controls.faults.stop('slow-disk');
    try {
      await stage.connect([slow, exceptNodes(order, ...slow)]);
    } finally {
      await controls.faults.stop('power-loss');
    }
    const next = await stage.commit(slow, 2);
    if (accepted === 0) throw new Unreached(`${first.node} accepted no write on a slow disk`);
    if (!wasSlow)
      throw new Unreached(`${first.node} did not sync for its writes`, { isFinal: true });
    return `${groupText(slow)} lost power just after writes on slow disks, and elected ${next.node} without the others`;
  },
});
