/** The steps that split the nodes of one role, in each shape. */
import {
  isForLeader,
  isolatesLeader,
  partitionShapeNames,
  partitionShapes,
  type PartitionShapeName,
} from '../../../nemeses/partition-shapes.ts';
import { isReplicated } from '../../../nemeses/roles.ts';
import { leaderFirst } from '../../../nemeses/targets.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { backingOf, hasSilentPeers } from '../../core/model/seen-traffic.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import { defineStep, type ScriptContext, type StepAim } from '../define-step.ts';
import { hasPeerLinks, isService } from '../planner/system.ts';
import { familyIn } from './node-targets.ts';
import type { StepManual } from '../step.ts';
import {
  awaitRequestsAt,
  conditionFor,
  eachNodeCut,
  ofLivingLeader,
  outlastLeader,
  requireWritesWithout,
  type Expectation,
} from './failover.ts';

const harshestFirst = new Set<PartitionShapeName>([
  'leader-alone',
  'one',
  'deaf-leader',
  'leader-in-minority',
  ...partitionShapeNames,
]);

export const partitionManual: StepManual = {
  ids: ['partition:halves'],
  what: 'Links are cut. There is a step for each [shape](docs/reference/faults.md#partitions) of partition, for the `clients`, and for [cuts between roles](docs/reference/sweep-steps.md#steps-from-traffic)',
  condition:
    'for `leader-alone` and `leader-in-minority`, a new leader accepts a write, and after that a client still sends a request to the old one. A leader that is cut from only some of the roles that it talks to is replaced, or stays for twice the slowest election so far. For `one` without a known leader, every node is cut off in turn',
  page: 'docs/reference/faults.md#partitions',
};

export const partitions = defineStep({
  name: 'partition',
  manual: partitionManual,
  target: shapesOf,
  group: 'partitions',
  columns: 'targets',
  faults: [{ family: 'partition' }],
  // The instances of a service are cut from its dependencies instead.
  appliesTo: (role, system) => hasPeerLinks(role) && (isReplicated(role) || !isService(system)),
  traits: (aim) => ({
    family: familyIn(aim.role, 'partitions'),
    needsLeader: isForLeader(aim.target),
    condition: cutsEachNode(aim) ? eachNodeCut : conditionFor(expectationOf(aim)),
    effect: effectOf(aim),
    cutsOffWriter:
      isolatesLeader(aim.target) || (aim.target === 'one' && aim.leadership !== 'named'),
  }),
  run: (context) => (cutsEachNode(context) ? cutEachNode(context) : cutShape(context)),
});

/** Each shape that cuts a link of this many nodes. */
function shapesOf(role: RoleNodes): PartitionShapeName[] {
  const candidates = { order: role.nodes, leader: undefined };
  return [...harshestFirst]
    .filter((shape) => shape === 'one' || isReplicated(role))
    .filter((shape) => isolatesOne(shape) || !hasSilentPeers(role))
    .filter((shape) => partitionShapes[shape].links(candidates).length > 0);
}

/** These also cut their node from the roles that back a leader. */
const isolatesOne = (shape: string): boolean => shape === 'one' || shape === 'leader-alone';

/** Cutting off every node is the only way to hit a leader that no status names. */
const cutsEachNode = ({ target, leadership, failsOver }: StepAim): boolean =>
  target === 'one' && leadership === 'unknown' && failsOver;

function expectationOf({ role, target, leadership, failsOver }: StepAim): Expectation | undefined {
  if (!failsOver) return undefined;
  // The leader is the last of the order, so it is in the smaller half.
  if (target === 'halves' && leadership === 'named') return 'leader-cut';
  // A leader that still reaches its coordinator may rightly stay in office.
  if (target === 'leader-in-minority' && backingOf(role).alsoFrom) return 'leader-cut';
  return isolatesLeader(target) ? ofLivingLeader(role) : undefined;
}

/** How many links each node loses in each direction. Followers are interchangeable. */
function effectOf({ role, target, leadership }: StepAim<PartitionShapeName>): string {
  const order = role.nodes;
  const leader = leadership === 'none' ? undefined : order.at(-1);
  const links = partitionShapes[target].links({ order, leader });
  const lossesOf = (node: NodeId): string => {
    const outgoing = links.filter(({ from }) => from === node).length;
    const incoming = links.filter(({ to }) => to === node).length;
    return `${node === leader ? 'leader' : 'follower'} ${outgoing}/${incoming}`;
  };
  const backing = isolatesOne(target) ? (backingOf(role).alsoFrom ?? []) : [];
  return [...order.map(lossesOf).toSorted(), ...backing].join();
}

async function cutShape(context: ScriptContext<PartitionShapeName>): Promise<void> {
  const { cluster, until, controls, role, target: shape } = context;
  const { environment, timings } = controls;
  const { order, scope } = await controls.membersOf(role);
  const aim = { shape, ...scope, ...backingOf(role) };
  const fault = await controls.faults.start('partition', { ...aim, mode: 'blackhole', order });
  // A leader that cannot commit and does not step down shows only after the declared bound.
  const stallSeconds = shape === 'deaf-leader' ? (environment.stallSecondsMax ?? 0) : 0;
  const expectation = expectationOf(context);
  if (expectation) await outlastLeader(controls, role, expectation, fault);
  else if (environment.views) await until.reaction();
  else await until.elapsed(timings.outageSeconds(role) + stallSeconds);
  await cluster.heal('partition');
}

/**
 * Treats each node as if it led. The likeliest one comes first, because a follower that returns may
 * start an election, and hand the lead to a node that has had its turn.
 */
async function cutEachNode({ cluster, until, controls, role }: ScriptContext): Promise<void> {
  const { order, scope } = await controls.membersOf(role);
  const presumed = controls.environment.placement.presumedLeader();
  const turns = leaderFirst({ order, leader: order.find((node) => node === presumed) });
  const replaced: NodeId[] = [];
  for (const node of turns) {
    const aim = { ...scope, ...backingOf(role), order: leaderFirst({ order, leader: node }) };
    await cluster.inject('partition', { shape: 'one', mode: 'blackhole', ...aim });
    if (controls.environment.views) await until.reaction();
    if ((await requireWritesWithout(controls, role, node)) > 0) replaced.push(node);
    if (role.servesClients) await awaitRequestsAt(controls, node);
    await cluster.heal('partition');
    if (!(await controls.load.requireWrites(5))) return;
    // The others accept writes before this node has rejoined. The next cut would then leave no
    // majority, and the system would be blamed for it.
    if (node !== turns.at(-1)) await until.recovered();
  }
  if (controls.traffic.writes === 0) return controls.observe('each node was cut off');
  const without = replaced.length === 0 ? 'none of them' : replaced.toSorted().join(', ');
  controls.observe(`each node was cut off; writes continued without ${without}`);
}
