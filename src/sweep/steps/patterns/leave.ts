/**
 * A node announces that it leaves, and stops. Unlike after a crash, the others count one member
 * less, and every key must still be found.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import { fields } from '../../../core/data/fields.ts';
import { evidenceOf } from '../../../core/faults/evidence.ts';
import { defineStep } from '../../define-step.ts';
import { survivesOneLoss } from '../../planner/system.ts';
import { exceptNodes } from '../elections/stage.ts';
import { follows } from './declared.ts';
import { patternsOfFamily } from './families.ts';

export const leave = defineStep({
  name: 'leave',
  manual: {
    table: 'patterns',
    patterns: ['fixed-partitions', 'key-range-partitions', 'gossip-dissemination'],
    what: 'A node leaves the cluster and returns. The client must offer `leave-cluster`',
    finds: 'the placement of a key depends on the number of nodes',
  },
  target: 'one',
  group: 'ownership',
  condition: 'a write is accepted after a node has left the cluster',
  faults: [
    { family: 'membership', target: 'one' },
    { family: 'kill', target: 'follower' },
  ],
  appliesTo: (role, run) =>
    survivesOneLoss(role) &&
    role.servesClients &&
    run.resolved.system.offers.includes('leave-cluster') &&
    follows(role, run, patternsOfFamily.membership),
  async run({ cluster, until, controls, role }) {
    const { environment, timings, traffic } = controls;
    const { order, scope } = await controls.membersOf(role);
    const node = exceptNodes(order, ...environment.withoutClients)[0]!;
    const { value } = await controls.faults.start('membership', {
      target: 'one',
      ...scope,
      order: [node],
    });
    const window = traffic.fromNow();
    await until.elapsed(Math.max(timings.outageSeconds(role), environment.outageSecondsMin));
    const writes = window.writesAcceptedElsewhere([node]);
    await cluster.heal('membership');
    const response = String(fields(evidenceOf(value).struck?.[node])['leave']);
    if (response !== 'answered')
      return controls.notReached(`${node} was asked to leave: ${response}`);
    if (writes === 0) return controls.notReached(`no write was accepted without ${node}`);
    controls.observe(`${node} left, and the others accepted ${counted(writes, 'write')}`);
  },
});
