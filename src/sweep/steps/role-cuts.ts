/** The steps that cut one role from others that it talks to, while its nodes keep their peers. */
import { cutFrom, stepName } from '../../core/model/step-id.ts';
import { namesOf } from '../../run/sweeps/skipped-faults.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { groupedRoles, withTraffic } from '../../core/model/seen-traffic.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import { scenarioContextOf } from '../context/context.ts';
import type { StepControls } from '../controls.ts';
import type { StepAim } from '../define-step.ts';
import { faultRolesOf, leadershipOf, servingFirst, type SweptSystem } from '../planner/system.ts';
import type { Step, StepDefinition } from '../step.ts';
import {
  awaitRequestsAt,
  awaitWritesElsewhere,
  conditionFor,
  eachNodeCut,
  outlastElection,
} from './failover.ts';

interface RoleCut extends Omit<StepAim<'one' | 'all'>, 'failsOver'> {
  readonly from: readonly RoleNodes[];
}
import { partitionManual } from './partitions.ts';

const group = 'cuts between roles';

export const roleCuts: StepDefinition = {
  name: 'partition',
  manuals: [partitionManual],
  family: group,
  nemeses: ['partition'],
  steps: (system) =>
    system.used ? cutsBetween(groupedRoles(system.topology, system.used), system) : [],
  // The parts of a joint role may be named too.
  named: (id, system) =>
    cutsBetween(withTraffic(system.topology.roles, system.topology.links), system).find(
      ({ name }) => name.id === id,
    ),
};

/** `roles` have their traffic. */
function cutsBetween(roles: readonly RoleNodes[], system: SweptSystem): Step[] {
  const targets = servingFirst(faultRolesOf(roles));
  return targets.flatMap((role, index) => {
    const partners = roles.filter(({ name }) => role.traffic?.partners.includes(name));
    const aim = { role, leadership: leadershipOf(system, role) };
    const cuts: RoleCut[] = [];
    for (const partner of partners) {
      if (role.nodes.length > 1) cuts.push({ ...aim, target: 'one', from: [partner] });
      // Two whole roles are cut from each other once, and the step is named after the earlier one.
      if (!targets.slice(0, index).includes(partner))
        cuts.push({ ...aim, target: 'all', from: [partner] });
    }
    if (partners.length > 1) cuts.push({ ...aim, target: 'all', from: partners });
    return cuts.map(stepOfCut);
  });
}

function stepOfCut(cut: RoleCut): Step {
  const { role, target, from, leadership } = cut;
  const other = from.length === 1 ? from[0]!.name : undefined;
  const shape = other === undefined ? 'role-alone' : cutFrom(target, other);
  const ofOne = leadership === 'named' ? conditionFor('leader-cut') : eachNodeCut;
  return {
    name: {
      id: stepName('partition', role.name, shape),
      fault: target === 'one' ? 'one node' : 'all nodes',
      target: `${role.name} from ${other ?? 'all roles'}`,
      group,
    },
    kind: 'role-cut',
    target: shape,
    role,
    family: group,
    faults: [{ family: 'partition', target: shape, role }],
    aliases: [
      ...[shape, ...[role, ...from].flatMap(namesOf)].map((word) => stepName('partition', word)),
      ...namesOf(role).map((name) => stepName('partition', name, shape)),
    ],
    condition: target === 'one' ? ofOne : undefined,
    run: (controls) => cutRoles(controls, cut),
  };
}

async function cutRoles(
  controls: StepControls,
  { role, target, from, leadership }: RoleCut,
): Promise<void> {
  const { cluster } = scenarioContextOf(controls, role);
  const others = from.flatMap(({ nodes }) => nodes);
  const cutDuring = async (side: readonly NodeId[], hold: () => Promise<void>): Promise<void> => {
    await cluster.isolate(side, { from: others, mode: 'blackhole' });
    await hold();
    await cluster.heal('partition');
  };
  const outageSeconds = Math.max(
    ...[role, ...from].map((each) => controls.timings.outageSeconds(each)),
  );
  const holdForOutage = async (node: NodeId): Promise<void> => {
    await controls.wait(outageSeconds);
    // The node may hold a lease that outlasts the outage, and no status shows when that ends.
    if (target === 'one' && controls.environment.awaitsHiddenLeaders)
      await awaitWritesElsewhere(controls, role, node);
    if (role.servesClients) await awaitRequestsAt(controls, node);
  };
  if (target === 'all') return cutDuring(role.nodes, () => holdForOutage(role.nodes[0]!));

  const { leader, order } = await controls.membersOf(role);
  if (leadership === 'named') {
    if (leader === undefined) return controls.miss('no node was the leader when the step began');
    return cutDuring([leader], () => outlastElection(controls, role, leader));
  }
  // The presumed leader goes first, because only the first wait that times out lasts in full.
  for (const node of order.toReversed()) {
    await cutDuring([node], () => holdForOutage(node));
    if (!(await controls.load.requireWrites(5))) return;
  }
  controls.observe(`each node was cut off for at least ${outageSeconds.toFixed(1)} s`);
}
