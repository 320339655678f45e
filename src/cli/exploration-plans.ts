/** The plans of `dsp explore`: one, or with `--workload all` one for each source of requests. */
import type { ResolvedConfig } from '../config/resolve.ts';
import type { Plan, PlannedExploration } from '../core/model/plan.ts';
import type { Definitions } from '../run/plan/definitions.ts';
import { explorationPlan } from '../services/explore/run/plan.ts';
import { withOtherWorkloads, workloadsOfSystem } from './all-workloads.ts';

/** Throws a usage error if the first cannot be explored. */
export function explorationPlans(
  resolved: ResolvedConfig,
  explore: PlannedExploration,
  definitions: Definitions,
  hasAllWorkloads: boolean,
): Plan[] {
  const configuredPlan = (): Plan => explorationPlan(resolved, explore, definitions);
  if (!hasAllWorkloads) return [configuredPlan()];
  const { config } = resolved;
  const { traffic, ...settings } = explore;
  // The command that repeats one of these runs must name its workload.
  const ofActions = { ...settings, overrides: [...settings.overrides, 'workload'] };
  const planOf = (workload: string): Plan =>
    explorationPlan({ ...resolved, config: { ...config, workload } }, ofActions, definitions);
  const workloads = workloadsOfSystem(config.system, config.workload, definitions).filter(
    (name) => definitions.workloads[name]?.actions !== undefined,
  );
  if (traffic !== undefined || workloads.length === 0)
    return withOtherWorkloads(configuredPlan(), workloads, planOf);
  return withOtherWorkloads(planOf(workloads[0]!), workloads.slice(1), planOf);
}
