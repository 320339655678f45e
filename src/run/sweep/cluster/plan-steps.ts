/** Decides which steps a cluster's sweep runs, and says why it leaves out the others. */
import { usageError } from '../../../core/errors.ts';
import type { Plan } from '../../../core/model/plan.ts';
import type { SweepMarks } from '../../../core/model/sweep.ts';
import { type RoleNodes, type Topology, topologyOf } from '../../../core/model/topology.ts';
import type { Unavailable } from '../../../core/seams/runtime.ts';
import { reachOf } from '../../external/reach.ts';
import type { ResolvedPlan } from '../../plan/resolved-plan.ts';
import { skippedByOption, stepHint, sweepOnly, validateSkip } from '../../plan/sweep-settings.ts';
import { calmStep } from '../steps.ts';
import { stepsOfNemesis } from './action-steps.ts';
import { clusterFamilies, stepsOfRole } from './role-steps.ts';
import type { ClusterStep } from './step.ts';
import { crashStepNamed } from './triggers.ts';

export type UntriedSteps = SweepMarks['sweep-planned']['notTried'];

/** What decides whether a step can run. */
export interface SweptCluster {
  readonly plan: Plan;
  readonly resolved: ResolvedPlan;
  readonly topology: Topology;
  readonly unavailable: Unavailable;
  readonly hasLeader: (role: RoleNodes) => boolean;
}

export interface SelectedSteps {
  readonly steps: readonly ClusterStep[];
  readonly notTried: UntriedSteps;
}

/** The steps that are known before any crash point is: all, or those of `sweep.only`. */
export function plannedSteps(cluster: SweptCluster): SelectedSteps {
  const all = allSteps(cluster);
  const only = cluster.resolved.sweep?.only;
  const named = only?.flatMap((id) => stepNamed(id, all) ?? []);
  return selectRunnable(named === undefined ? all : named, cluster);
}

/** Those that cannot run are listed by their reason, of which there are few. */
export function selectRunnable(
  steps: readonly ClusterStep[],
  cluster: SweptCluster,
): SelectedSteps {
  const byReason = Map.groupBy(steps, (step) => whyNotRunnable(step, cluster));
  const notTried = [...byReason].flatMap(([why, same]) => {
    if (why === undefined) return [];
    const faults = new Set(
      same.map(({ step }) => (step.group === 'actions' ? step.id : step.fault)),
    );
    return [untriedStep(same[0]!.step.id, [...faults].join(', '), why)];
  });
  return { steps: byReason.get(undefined) ?? [], notTried };
}

export const untriedStep = (id: string, fault: string, why: string): UntriedSteps[number] => ({
  id,
  fault,
  target: '',
  why,
});

/** Rejects a sweep without steps, and words in its options that are not steps. */
export function validateClusterSteps(plan: Plan, resolved: ResolvedPlan): void {
  const topology = topologyOf(plan);
  const hasLeader = (): boolean => resolved.system.leaderless !== true;
  const cluster = { plan, resolved, topology, unavailable: {}, hasLeader };
  const all = allSteps(cluster);
  const { only = [], skip = [] } = resolved.sweep ?? {};
  const skipped = skip.filter((word) => crashStepNamed(word, all) === undefined);
  validateSkip(skipped, [...clusterFamilies, ...all.flatMap(namesOf)]);
  const { steps, notTried } = selectRunnable(all, cluster);
  if (steps.length === 0 && whyNotInjectable('crash-point', undefined, cluster) !== undefined)
    throw usageError(
      `--nemesis: sweep has no fault to try: ${notTried[0]?.why ?? 'no role allows faults'}`,
      '--nemesis none',
    );
  for (const id of only.filter((each) => each !== calmStep.id)) {
    const step = stepNamed(id, all);
    const why = step && whyNotRunnable(step, cluster);
    if (step !== undefined && why === undefined) continue;
    throw usageError(
      `option ${sweepOnly}: "${id}" ${why === undefined ? 'is not a step' : `cannot run: ${why}`}`,
      stepHint(id, [calmStep.id, ...steps.map((each) => each.step.id)]),
    );
  }
}

function allSteps({ plan, resolved, topology }: SweptCluster): ClusterStep[] {
  const roles = topology.roles.filter(({ job, faults }) => !job && faults);
  return [
    ...roles.flatMap((role) => stepsOfRole(role, plan.roles !== undefined)),
    ...resolved.nemeses
      .filter((each) => each.drawFault !== undefined)
      .flatMap((nemesis) => stepsOfNemesis(nemesis, roles)),
  ];
}

const stepNamed = (id: string, all: readonly ClusterStep[]): ClusterStep | undefined =>
  all.find(({ step }) => step.id === id) ?? crashStepNamed(id, all);

/** The words by which `sweep.skip` can name the step. */
const namesOf = ({ step, families }: ClusterStep): string[] => [step.id, step.fault, ...families];

/** A system that does not survive `kill:all` or `kill:db:all` survives no step that includes it. */
function isSkippedBy(step: ClusterStep, word: string): boolean {
  if (namesOf(step).includes(word)) return true;
  const crash = step.crash ?? '';
  return crash.startsWith(`${word}:`) || crash === word.replace(/:.*:/, ':');
}

function whyNotRunnable(step: ClusterStep, cluster: SweptCluster): string | undefined {
  const { families, role, needsLeader } = step;
  if (cluster.resolved.sweep?.skip?.some((word) => isSkippedBy(step, word))) return skippedByOption;
  if (needsLeader === true && role !== undefined && !cluster.hasLeader(role))
    return 'no node names a leader';
  return families
    .map((family) => whyNotInjectable(family, role, cluster))
    .find((why) => why !== undefined);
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
