/** Decides which steps a cluster's sweep runs, and says why it leaves out the others. */
import type { CallersOf } from '../../../nemeses/name-use.ts';
import { usageError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { usesEnv } from '../../core/model/roles.ts';
import { rulesOf } from '../../core/model/rules.ts';
import { calmStep, type SweepMarks, type SweepStep } from '../../core/model/sweep.ts';
import { type RoleNodes, roleOf, type Topology, topologyOf } from '../../core/model/topology.ts';
import type { Unavailable } from '../../core/seams/runtime.ts';
import { reachOf } from '../../run/external/reach.ts';
import { namesFirstStart } from '../../run/sweeps/first-start-marks.ts';
import type { ResolvedPlan } from '../../run/plan/resolved-plan.ts';
import {
  skippedByOption,
  stepHint,
  sweepOnly,
  validateSkip,
} from '../../run/plan/sweep-settings.ts';
import { NothingToSweep } from '../../run/sweeps/nothing-to-sweep.ts';
import { fileStepNamed } from '../steps/damage/file-steps.ts';
import { parsePointStep } from '../steps/points/point-names.ts';
import { scenarios } from '../steps/registry.ts';
import { withStorm } from '../steps/storm/allowance.ts';
import {
  clusterFamilies,
  type LeaderKnowledge,
  stepsOfNemesis,
  stepsOfRole,
  upgradeStep,
} from './catalogue.ts';
import { roleCutGroup, stepNameOf } from './names.ts';
import { nameSteps, whyNamesDoNotMatter } from '../steps/name-steps.ts';
import { isSkipped, wordsFor } from './skip.ts';
import { type ClusterStep, familiesUsedBy, needsLeader, showsCrashPoints } from './step.ts';
import { cutsBetween, stepsOfTraffic } from './traffic-steps.ts';
import type { Link } from '../../core/model/ids.ts';
import { jointRoleOf, withTraffic } from '../../core/model/seen-traffic.ts';
import { unknownStep } from '../../core/model/unknown-role.ts';
import { stepOfScenario } from '../steps/user/user-steps.ts';

export type UntriedSteps = SweepMarks['sweep-planned']['notTried'];

/** What decides whether a step can run. */
export interface SweptCluster {
  readonly plan: Plan;
  readonly resolved: ResolvedPlan;
  readonly topology: Topology;
  /** The links between nodes that have carried traffic; absent if the run does not look. */
  readonly used?: readonly Link[] | undefined;
  readonly unavailable: Unavailable;
  readonly hasLeader: (role: RoleNodes) => boolean;
  readonly hasGenerations?: (role: RoleNodes) => boolean;
  /** How the nodes address each other; absent if the run does not look. */
  readonly callersOf?: CallersOf | undefined;
}

export interface SelectedSteps {
  readonly steps: readonly ClusterStep[];
  readonly notTried: UntriedSteps;
}

/** The steps that are known before any crash point is: all, or those of `sweep.only`. */
export function plannedSteps(cluster: SweptCluster): SelectedSteps {
  const only = cluster.resolved.sweep?.only;
  const all = only === undefined ? allSteps(cluster) : nameableSteps(cluster);
  const named = only?.flatMap((id) => stepNamed(id, all, cluster.plan) ?? []);
  return selectRunnable(named === undefined ? all : named, cluster);
}

/** Those that cannot run are listed by their reason, of which there are few. */
export function selectRunnable(
  steps: readonly ClusterStep[],
  cluster: SweptCluster,
): SelectedSteps {
  const byReason = Map.groupBy(steps, (step) => whyNotRunnable(step, cluster));
  const runnable = byReason.get(undefined) ?? [];
  // `kill` stands for its steps only if none of them runs.
  const triedFaults = new Set(runnable.map((step) => stepNameOf(step, cluster.plan).fault));
  const { provesSteps } = rulesOf(cluster.plan);
  const labelOf = ({ id, fault, group }: SweepStep): string =>
    fault === 'scenario' ||
    group === 'actions' ||
    group === roleCutGroup ||
    (provesSteps && triedFaults.has(fault))
      ? id
      : fault;
  const notTried = [...byReason].flatMap(([why, same]) => {
    if (why === undefined) return [];
    const names = same.map((step) => stepNameOf(step, cluster.plan));
    const labels = new Set(names.map(labelOf));
    return [untriedStep(names[0]!.id, [...labels].join(', '), why)];
  });
  return { steps: runnable, notTried };
}

export const untriedStep = (id: string, fault: string, why: string): UntriedSteps[number] => ({
  id,
  fault,
  target: '',
  why,
});

/** Rejects a sweep without steps, and words in its options that are not steps. */
export function validateClusterSteps(plan: Plan, resolved: ResolvedPlan): void {
  const cluster = assumedCluster(plan, resolved);
  const all = nameableSteps(cluster);
  const { only = [], skip = [] } = resolved.sweep ?? {};
  const skipped = skip.filter(
    (word) => !namesFirstStart(word) && stepNamed(word, all, plan) === undefined,
  );
  validateSkip(skipped, [...clusterFamilies, ...all.flatMap((step) => wordsFor(step, plan))]);
  const { steps, notTried } = selectRunnable(all, cluster);
  if (steps.length === 0 && whyNotInjectable('crash-point', undefined, cluster) !== undefined)
    throw new NothingToSweep(notTried[0]?.why);
  for (const id of only.filter((each) => each !== calmStep.id)) {
    const step = stepNamed(id, all, plan);
    const why = namesFirstStart(id)
      ? whyNotInjectable('crash-point', undefined, cluster)
      : step && whyNotRunnable(step, cluster);
    if ((step !== undefined || namesFirstStart(id)) && why === undefined) continue;
    if (resolved.sweep?.isOneScenario) throw usageError(`${id} cannot run: ${why}`);
    throw unknownStep(
      id,
      `option ${sweepOnly}: "${id}" ${why === undefined ? 'is not a step' : `cannot run: ${why}`}`,
      stepHint(id, [calmStep.id, ...steps.map((each) => stepNameOf(each, plan).id)]),
    );
  }
}

/** The step that a scenario names. Throws a usage error if there is none. */
export function findStep(
  id: string,
  cluster: SweptCluster,
): { readonly step: ClusterStep; readonly whyNot: string | undefined } {
  const all = nameableSteps(cluster);
  const step = stepNamed(id, all, cluster.plan);
  if (step !== undefined) return { step, whyNot: whyNotRunnable(step, cluster) };
  const ids = all.map((each) => stepNameOf(each, cluster.plan).id);
  throw usageError(`"${id}" is not a step that a scenario can run`, stepHint(id, ids));
}

/** The cluster before it runs: it has every privilege, and a leader if it may have one. */
export const assumedCluster = (plan: Plan, resolved: ResolvedPlan): SweptCluster => ({
  plan,
  resolved,
  topology: topologyOf(plan),
  unavailable: {},
  hasLeader: () => resolved.system.leaderless !== true,
});

/** Whether the user has skipped every partition that the sweep would make. */
export function skipsPartitions(cluster: SweptCluster): boolean {
  const cuts = allSteps(cluster).filter(
    ({ fault }) => fault === 'partition' || fault === 'role-cut',
  );
  return cuts.length > 0 && cuts.every((step) => whyNotRunnable(step, cluster) === skippedByOption);
}

export const learnsCrashPoints = (cluster: SweptCluster): boolean =>
  cluster.resolved.sweep?.only === undefined &&
  whyNotInjectable('crash-point', undefined, cluster) === undefined;

const faultRolesOf = ({ roles }: Pick<Topology, 'roles'>): RoleNodes[] =>
  roles.filter(({ job, faults }) => !job && faults);

function leadershipIn({ resolved, hasLeader }: SweptCluster, role: RoleNodes): LeaderKnowledge {
  if (resolved.system.leaderless === true) return 'none';
  return hasLeader(role) ? 'named' : 'unknown';
}

/** The steps of this cluster, and then those that other traffic would give it. */
function nameableSteps(cluster: SweptCluster): ClusterStep[] {
  const { plan, topology } = cluster;
  if (!rulesOf(plan).followsTraffic) return allSteps(cluster);
  const talkingRoles = withTraffic(topology.roles, topology.links);
  // Any role may turn out to be a monitor, which no other role dials.
  const withMonitors = topology.roles.map((role) =>
    topology.links.filter(
      ({ from, to }) => roleOf(topology, to) !== role || roleOf(topology, from) === role,
    ),
  );
  // In a Compose file, a setting such as `RAFT_PORT` is enough to make a role replicated.
  const inferred = cluster.resolved.system.compose ? faultRolesOf(topology) : [];
  const steps = [
    ...[cluster.used, undefined, topology.links, ...withMonitors].flatMap((used) =>
      allSteps({ ...cluster, used }),
    ),
    ...cutsBetween(talkingRoles, (role) => leadershipIn(cluster, role)),
    ...inferred.flatMap(stepsIfUnreplicated),
  ];
  const byId = Map.groupBy(steps, (step) => stepNameOf(step, plan).id);
  return Array.from(byId.values(), ([first]) => first!);
}

function stepsIfUnreplicated(role: RoleNodes): ClusterStep[] {
  const { replicated: _, ...plain } = role;
  return stepsOfRole(plain, 'none');
}

function allSteps(cluster: SweptCluster): ClusterStep[] {
  const { plan, resolved, topology, used } = cluster;
  const { system, nemeses } = resolved;
  const roles = faultRolesOf(used ? { roles: withTraffic(topology.roles, used) } : topology);
  const leadershipOf = (role: RoleNodes): LeaderKnowledge => leadershipIn(cluster, role);
  const upgradable = roles.filter(({ name }) => system.roles[name]?.next !== undefined);
  const steps = [
    ...roles.flatMap((role) => stepsOfRole(role, leadershipOf(role))),
    ...(used ? stepsOfTraffic(topology, used, leadershipOf) : []),
    ...stepsOfScenarios(cluster, roles),
    ...nemeses
      .filter((each) => each.drawFault !== undefined)
      .flatMap((nemesis) => stepsOfNemesis(nemesis, roles)),
    ...stepsOfNames(cluster, roles),
    ...(rulesOf(plan).provesSteps ? upgradable.map(upgradeStep) : []),
  ];
  if (!rulesOf(plan).patternScenarios) return steps;
  const ordered = plan.patternsByRole === undefined ? steps : withElectionsEarly(steps);
  // The user's scenarios come first, so that they find the cluster as they do when they run alone.
  const ofUser = (resolved.sweep?.scenarios ?? []).map((each) => stepOfScenario(each, roles));
  return withStorm([...ofUser, ...ordered], (step) => whyNotRunnable(step, cluster));
}

/** The first step stays, because its crash shows whether the system fails over at all. */
function withElectionsEarly(steps: readonly ClusterStep[]): ClusterStep[] {
  const early = steps.filter(
    (step, index) => index === 0 || (step.fault === 'scenario' && step.scenario.isTimed),
  );
  return [...new Set([...early, ...steps])];
}

function stepsOfScenarios(cluster: SweptCluster, roles: readonly RoleNodes[]): ClusterStep[] {
  const { plan, topology, used } = cluster;
  if (!rulesOf(plan).patternScenarios) return [];
  const joint = used && jointRoleOf(topology, used);
  return (joint ? [...roles, joint] : roles).flatMap((role) =>
    scenarios
      .filter((scenario) => scenario.appliesTo(role, cluster))
      .map((scenario) => ({
        fault: 'scenario',
        scenario,
        role,
        target: scenario.target,
        observes: 'scenario',
      })),
  );
}

/** A user's own nemesis of the same name replaces such a step. */
function stepsOfNames(
  { plan, resolved, topology, used }: SweptCluster,
  roles: readonly RoleNodes[],
): ClusterStep[] {
  if (!rulesOf(plan).followsTraffic || usesEnv(resolved.system)) return [];
  const joint = used && jointRoleOf(topology, used);
  return (joint ? [...roles, joint] : roles)
    .flatMap(nameSteps)
    .filter(
      ({ fault }) => !resolved.nemeses.some(({ family, custom }) => custom && family === fault),
    );
}

const stepNamed = (id: string, all: readonly ClusterStep[], plan: Plan): ClusterStep | undefined =>
  all.find((step) => stepNameOf(step, plan).id === id) ??
  crashStepNamed(id, all, plan) ??
  fileStepNamed(id, all, plan);

/** A user may name a crash point before the sweep has seen it, as `POINT` or `STEP+POINT`. */
function crashStepNamed(
  id: string,
  all: readonly ClusterStep[],
  plan: Plan,
): ClusterStep | undefined {
  const sources = all.filter(showsCrashPoints);
  return parsePointStep(id, (source) =>
    sources.find((step) => stepNameOf(step, plan).id === source),
  );
}

function whyNotRunnable(step: ClusterStep, cluster: SweptCluster): string | undefined {
  const { plan, resolved, topology } = cluster;
  if (isSkipped(step, resolved.sweep?.skip ?? [], plan, faultRolesOf(topology)))
    return skippedByOption;
  if (step.fault === 'storm') return step.whyNot;
  const unwanted = step.fault === 'scenario' && step.scenario.whyUnwanted?.(step.role, cluster);
  if (unwanted) return unwanted;
  if (needsLeader(step) && !cluster.hasLeader(step.role!)) return 'no node names a leader';
  return (
    familiesUsedBy(step)
      .map((family) => whyNotInjectable(family, step.role, cluster))
      .find((why) => why !== undefined) ??
    whyNamesDoNotMatter(step, cluster.callersOf) ??
    (step.fault === 'scenario' ? step.scenario.whyNot?.(step.role, cluster) : undefined)
  );
}

export function whyNotInjectable(
  family: string,
  role: RoleNodes | undefined,
  { plan, resolved, topology, unavailable }: SweptCluster,
): string | undefined {
  if (resolved.sweep?.skip?.includes(family)) return skippedByOption;
  const nemesis = resolved.nemeses.find((each) => each.family === family);
  if (nemesis === undefined) return `the runtime ${plan.runtime} cannot inject it into this system`;
  if (plan.nodes < (nemesis.nodesMin ?? 1)) return `it needs ${nemesis.nodesMin} nodes`;
  const reached = reachOf(nemesis, resolved.system, topology).roles;
  return (
    nemesis.needs.map((need) => unavailable[need]).find((why) => why !== undefined) ??
    reached.find(({ name }) => name === role?.name)?.why
  );
}
