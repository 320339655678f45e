/** The scripts of the steps that cut one role from others, while its nodes keep their peers. */
import type { NodeId } from '../../core/model/ids.ts';
import type { RoleCut } from '../planner/step.ts';
import {
  awaitRequestsAt,
  awaitWritesElsewhere,
  outlastElection,
  type RoleStep,
} from './failover.ts';
import type { ScriptContext } from './script.ts';

export async function cutRoles(
  { cluster, until, controls }: ScriptContext,
  step: RoleCut & RoleStep,
): Promise<void> {
  const { role, from, observes } = step;
  const { timings } = controls;
  const others = from.flatMap(({ nodes }) => nodes);
  const cutDuring = async (side: readonly NodeId[], hold: () => Promise<void>): Promise<void> => {
    await cluster.isolate(side, { from: others, mode: 'blackhole' });
    await hold();
    await cluster.heal('partition');
  };
  const outageSeconds = Math.max(...[role, ...from].map((each) => timings.outageSeconds(each)));
  const holdForOutage = async (node: NodeId): Promise<void> => {
    await until.elapsed(outageSeconds);
    // The node may hold a lease that outlasts the outage, and no status shows when that ends.
    if (step.target === 'one') await awaitWritesElsewhere(controls, role, node);
    if (role.servesClients) await awaitRequestsAt(controls, node);
  };
  if (step.target === 'all') return cutDuring(role.nodes, () => holdForOutage(role.nodes[0]!));

  const { leader, order } = await controls.membersOf(role);
  if (observes === 'leader-cut') {
    if (leader === undefined) return controls.miss('no node was the leader when the step began');
    return cutDuring([leader], () => outlastElection(controls, role, leader));
  }
  // The presumed leader goes first, because only one wait in vain gets the whole bound.
  for (const node of order.toReversed()) {
    await cutDuring([node], () => holdForOutage(node));
    await controls.waitForWrites(5, outageSeconds);
  }
  controls.observe(observes, `each node was cut off for at least ${outageSeconds.toFixed(1)} s`);
}
