/** Translates a plan into what a runtime needs to start the cluster. */
import type { CalmBounds } from '../core/model/calm.ts';
import { hasDefaultReadyTimeout, type Plan } from '../core/model/plan.ts';
import { usesEnv } from '../core/model/roles.ts';
import { rulesOf } from '../core/model/rules.ts';
import { topologyOf } from '../core/model/topology.ts';
import type { Capability, ClusterSpec } from '../core/seams/runtime.ts';
import { modeOfRun } from './modes/registry.ts';
import type { ResolvedPlan } from './plan/resolved-plan.ts';
import { readsLinks } from './plan/wire-options.ts';

/** The settings of a cluster that depend on the caller, not on the plan. */
export type ClusterOptions = Pick<
  ClusterSpec,
  'runFolder' | 'keepDisks' | 'snapshots' | 'coverage' | 'storage' | 'warn'
>;

export function clusterSpecOf(
  plan: Plan,
  resolved: ResolvedPlan,
  calm: CalmBounds,
  options: ClusterOptions,
): ClusterSpec {
  const { planning, running } = modeOfRun(plan, resolved);
  const { system } = resolved;
  const topology = topologyOf(plan);
  return {
    ...options,
    system,
    topology,
    workload: plan.workload,
    seed: plan.seed,
    rules: plan.rules,
    bugs: plan.bugs,
    options: plan.options,
    images: plan.images,
    needs: capabilitiesOf(resolved, calm),
    requiredFaults: planning.requiredNemeses(resolved),
    readsLinks: readsLinks(plan, resolved),
    readyTimeoutMs: plan.readyTimeoutMs,
    statusTimeoutMs: plan.statusTimeoutMs,
    awaitsSlowStarts:
      rulesOf(plan).restartsCrashed && !usesEnv(system) && hasDefaultReadyTimeout(plan),
    snapshots: running.controlsCluster ? undefined : options.snapshots,
    ...running.clusterSpec?.({ system, topology }),
  };
}

const capabilitiesOf = ({ nemeses }: ResolvedPlan, calm: CalmBounds): Capability[] => [
  ...nemeses.flatMap((nemesis) => nemesis.needs),
  ...(calm.idleMessagesPerSecondMax === undefined ? [] : (['links.count'] as const)),
];
