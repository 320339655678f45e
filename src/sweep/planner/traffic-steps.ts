/** The steps that only the traffic of a system with roles can show a need for. */
import type { Link } from '../../core/model/ids.ts';
import { declaredRolesIn, groupedRoles } from '../../core/model/seen-traffic.ts';
import type { RoleNodes, Topology } from '../../core/model/topology.ts';
import { type LeaderKnowledge, stepsOfRole } from './catalogue.ts';
import type { ClusterStep } from './step.ts';

type LeadershipOf = (role: RoleNodes) => LeaderKnowledge;

/** The steps of a joint role, if there is one, and the cuts between roles. */
export function stepsOfTraffic(
  topology: Topology,
  used: readonly Link[],
  leadershipOf: LeadershipOf,
): ClusterStep[] {
  const roles = groupedRoles(topology, used);
  const ofJointRole = roles
    .filter(({ name }) => declaredRolesIn(name).length > 1)
    .flatMap((role) => stepsOfRole(role, leadershipOf(role)));
  return [...ofJointRole.filter(concernsWholeCluster), ...cutsBetween(roles, leadershipOf)];
}

/** The other steps would repeat those of the declared roles. */
function concernsWholeCluster(step: ClusterStep): boolean {
  if (!('target' in step)) return false;
  if (['clock-ahead', 'clock-back', 'restart'].includes(step.fault)) return false;
  if (step.fault === 'catch-up' || step.fault === 'catch-up+kill') return true;
  return step.target !== 'follower' && step.target !== 'clients';
}

/** `roles` have their traffic. */
export function cutsBetween(
  roles: readonly RoleNodes[],
  leadershipOf: LeadershipOf,
): ClusterStep[] {
  // Two whole roles are cut from each other once, and the step is named after the earlier one.
  const targets = roles
    .filter(({ faults, job }) => faults && !job)
    .toSorted((a, b) => Number(b.servesClients) - Number(a.servesClients));
  return targets.flatMap((role, index) => {
    const partners = roles.filter(({ name }) => role.traffic?.partners.includes(name));
    const ofAll = { fault: 'role-cut', role, target: 'all', observes: 'write-accepted' } as const;
    const observes = leadershipOf(role) === 'named' ? 'leader-cut' : 'each-node-cut';
    const steps: ClusterStep[] = [];
    for (const partner of partners) {
      if (role.nodes.length > 1)
        steps.push({ fault: 'role-cut', role, target: 'one', from: [partner], observes });
      if (!targets.slice(0, index).includes(partner)) steps.push({ ...ofAll, from: [partner] });
    }
    if (partners.length > 1) steps.push({ ...ofAll, from: partners });
    return steps;
  });
}
