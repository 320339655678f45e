/** What steps are planned from: the roles of a system, its traffic, and what this host can do. */
import type { CallersOf } from '../../../nemeses/name-use.ts';
import { isReplicated } from '../../../nemeses/roles.ts';
import type { ProtocolName } from '../../core/model/exchange.ts';
import type { Link, NodeId } from '../../core/model/ids.ts';
import type { Plan } from '../../core/model/plan.ts';
import {
  declaredRolesIn,
  groupedRoles,
  jointRoleOf,
  withTraffic,
} from '../../core/model/seen-traffic.ts';
import { roleOf, topologyOf, type RoleNodes, type Topology } from '../../core/model/topology.ts';
import type { LeaseUse } from '../../core/seams/activity.ts';
import type { Unavailable } from '../../core/seams/runtime.ts';
import type { ResolvedPlan } from '../../run/plan/resolved-plan.ts';
import { sweepsCluster } from '../../run/plan/sweep-settings.ts';

/** The traffic between two roles, or from the clients. Counts are averages for one operation. */
export interface UsedLink {
  readonly from: string;
  readonly to: string;
  readonly protocol?: ProtocolName | undefined;
  readonly requests: number;
  readonly writes: number;
  readonly durable?: number;
  readonly takesJobs?: boolean;
  readonly replicates?: boolean;
  readonly leases?: readonly LeaseUse[];
}

export interface SweptSystem {
  readonly plan: Plan;
  readonly resolved: ResolvedPlan;
  readonly topology: Topology;
  /** The links between nodes that have carried traffic; absent if the run does not look. */
  readonly used?: readonly Link[] | undefined;
  /** What the links carry; absent if the run does not read them. */
  readonly links?: readonly UsedLink[];
  /** The nodes that hold the data; absent if any may. */
  readonly dataNodes?: readonly NodeId[] | undefined;
  readonly unavailable: Unavailable;
  readonly hasLeader: (role: RoleNodes) => boolean;
  /** Whether its statuses name a leader for each key, instead of one for all. */
  readonly hasKeyLeaders?: (role: RoleNodes) => boolean;
  /** Whether a status has reported a generation; absent before the cluster runs. */
  readonly hasGenerations?: (role: RoleNodes) => boolean;
  /** Whether a node of the role has logged a rule's event; absent before the cluster runs. */
  readonly hasEvent?: (name: string, role: RoleNodes) => boolean;
  /** The declared events that occurred in the calm step; absent before the cluster runs. */
  readonly eventsOfCalm?: readonly string[];
  /** How the nodes address each other; absent if the run does not look. */
  readonly callersOf?: CallersOf | undefined;
}

/** `unknown`: the role may have a leader, but no node names one. */
export type LeaderKnowledge = 'named' | 'unknown' | 'none';

/** The system before it runs: it has every privilege, and a leader if it may have one. */
export const assumedSystem = (plan: Plan, resolved: ResolvedPlan): SweptSystem => ({
  plan,
  resolved,
  topology: topologyOf(plan),
  unavailable: {},
  hasLeader: () => resolved.system.leaderless !== true,
});

export const isService = ({ resolved }: SweptSystem): boolean =>
  !sweepsCluster(resolved.workload, resolved.sweep);

export const faultRolesOf = (roles: readonly RoleNodes[]): RoleNodes[] =>
  roles.filter(({ job, faults }) => !job && faults);

/** With their traffic. A joint role comes first, and then those that serve clients. */
export function targetRolesOf({ topology, used }: SweptSystem): RoleNodes[] {
  const roles = used
    ? [...groupedRoles(topology, used).filter(isJoint), ...withTraffic(topology.roles, used)]
    : topology.roles;
  return servingFirst(faultRolesOf(roles));
}

export const servingFirst = (roles: readonly RoleNodes[]): RoleNodes[] =>
  roles.toSorted((a, b) => Number(b.servesClients) - Number(a.servesClients));

export const isJoint = ({ name }: RoleNodes): boolean => declaredRolesIn(name).length > 1;

export const hasPeerLinks = ({ hasPeers, nodes, external }: RoleNodes): boolean =>
  hasPeers && nodes.length > 1 && external !== true;

/** Whether a majority is left to elect a leader and accept writes while one node is away. */
export const survivesOneLoss = (role: RoleNodes): boolean =>
  isReplicated(role) && role.nodes.length >= 3;

export function leadershipOf(
  { resolved, hasLeader }: SweptSystem,
  role: RoleNodes,
): LeaderKnowledge {
  if (resolved.system.leaderless === true) return 'none';
  return hasLeader(role) ? 'named' : 'unknown';
}

/** The links that were read, or else those between roles that are not one cluster. */
export function roleLinksOf({ topology, used = [], links }: SweptSystem): readonly UsedLink[] {
  if (links !== undefined) return links;
  const joint = new Set<string>(jointRoleOf(topology, used)?.nodes);
  const pairs = new Set(
    used
      .filter(({ from, to }) => !joint.has(from) || !joint.has(to))
      .map(({ from, to }) => `${roleOf(topology, from)?.name} ${roleOf(topology, to)?.name}`),
  );
  const names = topology.roles.filter(({ job }) => !job).map(({ name }) => name);
  return names.flatMap((from) =>
    names
      .filter((to) => to !== from && pairs.has(`${from} ${to}`))
      .map((to) => ({ from, to, requests: 1, writes: 1 })),
  );
}

/** The nodes of a role, or the clients. */
export const hostsOf = ({ roles }: Topology, name: string): readonly string[] =>
  roles.find((role) => role.name === name)?.nodes ?? [name];
