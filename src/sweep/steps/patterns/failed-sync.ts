/**
 * One sync fails, and the next ones work. Linux drops what it could not write, so a node that
 * retries has a hole in its log. That shows when it has written more, and restarts.
 */
import type { NodeId } from '../../../core/model/ids.ts';
import { defineStep } from '../../define-step.ts';
import { follows } from './declared.ts';
import { awaitDiskHit } from './disk-hits.ts';
import { patternsOfFamily } from './families.ts';
import { inRounds } from './rounds.ts';

/** Short, because a snapshot would replace the part of the log with the hole. */
const writingSeconds = 0.5;

export const failedSync = defineStep({
  name: 'failed-sync',
  manual: {
    table: 'patterns',
    patterns: ['write-ahead-log', 'segmented-log'],
    what: 'On each node in turn, one sync fails, and the node later restarts',
    finds: 'a node retries `fsync`, although Linux has dropped the data',
  },
  target: 'one',
  group: 'disks',
  condition: 'a node restarts after one of its syncs has failed',
  faults: [
    { family: 'disk-error', target: 'one' },
    ...['leader', 'follower'].map((target) => ({ family: 'kill', target })),
  ],
  appliesTo: (role, run) => follows(role, run, patternsOfFamily['disk-error']),
  async run({ cluster, until, controls, role }) {
    const { order, scope } = await controls.membersOf(role);
    const failed: NodeId[] = [];
    await inRounds(controls, order.length, async (round) => {
      const node = order[round]!;
      const aim = { target: 'one', ...scope, order: [node] } as const;
      await cluster.inject('disk-error', { ...aim, of: 'sync', lasting: false });
      if (await awaitDiskHit(controls, node, 'error')) failed.push(node);
      await until.elapsed(writingSeconds);
      await cluster.heal('disk-error');
      controls.record.crashed.add(node);
    });
    if (failed.length === 0) return controls.notReached('no node synced while its disk was faulty');
    controls.observe(`${failed.toSorted().join(', ')} restarted after a failed sync`);
  },
});
