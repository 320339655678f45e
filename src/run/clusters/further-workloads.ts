/** Plans the first round of a sweep for another workload, on a cluster of its own. */
import { sweepCommand } from '../../core/model/command-load.ts';
import { modeNameOf } from '../../core/model/mode-traits.ts';
import type { Plan } from '../../core/model/plan.ts';
import { sweepScenario } from '../../core/model/scenarios.ts';
import { withoutShard } from '../../core/model/shard.ts';
import { sweepKeepGoing, sweepOnly } from '../../core/model/sweep.ts';
import type { Definitions } from '../plan/definitions.ts';
import { checkPlan, resolvePlan, withDefaultOptions } from '../plan/plan.ts';
import { sweepDepth, sweepWorkloads } from '../plan/sweep-settings.ts';
import { workloadsNeededBy } from '../promises/needed-workloads.ts';
import { workloadOptionsOf } from '../promises/run-promises.ts';

export function planForWorkload(whole: Plan, workload: string, definitions: Definitions): Plan {
  const { [sweepWorkloads]: _, ...given } = withoutShard(whole).options;
  const { fixed, stopsFurther } = whole.sweep!;
  const { [sweepKeepGoing]: _keepsGoing, ...stopping } = given;
  const options = withDefaultOptions(
    { ...whole, workload, options: { [sweepDepth]: 'first' } },
    stopsFurther ? stopping : given,
    definitions,
  );
  const plan = { ...whole, workload, options };
  const resolved = checkPlan(plan, definitions);
  return {
    ...plan,
    sweep: { fixed, isFurther: true, ...(stopsFurther && { stopsFurther }) },
    checks: resolved.workload.checks(workloadOptionsOf(resolved.system, options)),
  };
}

/** Names the workloads that the system's promises need, unless an option has chosen. */
export function withNeededWorkloads(plan: Plan, definitions: Definitions): Plan {
  const isChosen = [sweepWorkloads, sweepOnly, sweepScenario, sweepCommand].some(
    (name) => name in plan.options,
  );
  if (modeNameOf(plan) !== 'sweep' || isChosen) return plan;
  const needed = workloadsNeededBy(resolvePlan(plan, definitions), definitions).join();
  return needed === '' ? plan : { ...plan, options: { ...plan.options, [sweepWorkloads]: needed } };
}
