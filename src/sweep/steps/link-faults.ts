/** The scripts of the steps that cut or degrade the links of one role. */
import { isolatesLeader, type PartitionShapeName } from '../../../nemeses/partition-shapes.ts';
import { leaderFirst } from '../../../nemeses/targets.ts';
import { fields } from '../../core/data/fields.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { awaitRequestsAt, awaitWritesElsewhere, outlastLeader, type RoleStep } from './failover.ts';
import { backingOf } from '../../core/model/seen-traffic.ts';
import type { ScriptContext } from './script.ts';

const degradedSeconds = 2;

export async function cutShape(
  context: ScriptContext,
  step: RoleStep & { readonly target: PartitionShapeName },
): Promise<void> {
  const { cluster, until, controls } = context;
  const { environment, timings } = controls;
  const { role, target: shape } = step;
  if (environment.provesSteps && step.observes === 'each-node-cut') return cutEachNode(context);
  const members = await controls.membersOf(role);
  const { order, scope } = members;
  const aim = { shape, ...scope, ...backingOf(role) };
  const fault = await controls.start('partition', { ...aim, mode: 'blackhole', order });
  // A leader that cannot commit and does not step down shows only after the declared bound.
  const stallSeconds = shape === 'deaf-leader' ? (environment.stallSecondsMax ?? 0) : 0;
  if (isolatesLeader(shape)) await outlastLeader(controls, step, members, fault);
  else await until.elapsed(timings.outageSeconds(role) + stallSeconds);
  await cluster.heal('partition');
}

/**
 * Treats each node as if it led. The likeliest one comes first, because a follower that returns may
 * start an election, and hand the lead to a node that has had its turn.
 */
async function cutEachNode({ cluster, controls, role }: ScriptContext): Promise<void> {
  const { order, scope } = await controls.membersOf(role);
  const presumed = controls.environment.placement.presumedLeader();
  const turns = leaderFirst({ order, leader: order.find((node) => node === presumed) });
  const replaced: NodeId[] = [];
  for (const node of turns) {
    const aim = { ...scope, ...backingOf(role), order: leaderFirst({ order, leader: node }) };
    await cluster.inject('partition', { shape: 'one', mode: 'blackhole', ...aim });
    if ((await awaitWritesElsewhere(controls, role, node)) > 0) replaced.push(node);
    if (role.servesClients) await awaitRequestsAt(controls, node);
    await cluster.heal('partition');
    await controls.waitForWrites(5, controls.timings.outageSeconds(role));
  }
  const without = replaced.length === 0 ? 'none of them' : replaced.toSorted().join(', ');
  controls.observe('each-node-cut', `each node was cut off; writes went on without ${without}`);
}

export async function cutSuccessiveLeaders({
  cluster,
  controls,
  role,
}: ScriptContext): Promise<void> {
  const { environment, timings } = controls;
  const { order, scope } = await controls.membersOf(role);
  const terms = { termsMs: [100, 5, 30], withFollower: [false, false, false] };
  const wait = environment.provesSteps && {
    mayLackGenerations: true,
    ...(environment.comparesClaims && { comparesClaims: true }),
    electionMs: Math.ceil(2000 * timings.outageSeconds(role)),
  };
  const aim = { ...scope, ...backingOf(role), order };
  const { value } = await controls.start('succession', { ...terms, ...aim, ...wait });
  // The evidence has an item for each leader that was cut off.
  const leaders = [fields(value)['evidence']].flat().map((term) => String(fields(term)['leader']));
  if (leaders.length > 1)
    controls.observe('second-leader-hit', `the leaders ${leaders.join(', ')} were cut off in turn`);
  await cluster.heal('succession');
}

export async function degradeLinks(
  { cluster, until, controls, role }: ScriptContext,
  family: 'slow-link' | 'flaky-link',
  target: 'peers' | 'clients',
): Promise<void> {
  const { order, scope } = await controls.membersOf(role);
  const fault =
    family === 'slow-link'
      ? { kind: 'delay', latencyMs: 100, jitterMs: 50 }
      : { kind: 'break', afterBytes: 2000 };
  await cluster.inject(family, { ...fault, target, ...scope, order });
  await until.elapsed(degradedSeconds);
  await cluster.heal(family);
}
