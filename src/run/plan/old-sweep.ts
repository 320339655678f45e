/**
 * Converts the plan of an earlier version's sweep, whose engine this version does not have
 * (docs/adr/0021-rules.md). The names of steps are stable, so the new plan selects the same steps
 * under the current rules. Every recorded plan must pass through here before it runs.
 */
import { isCalm, type StepResult } from '../../core/findings/sweep-table.ts';
import { modeNameOf } from '../../core/model/mode-traits.ts';
import type { Plan } from '../../core/model/plan.ts';
import { currentRules, rulesOf } from '../../core/model/rules.ts';
import { sweepScenario } from '../../core/model/scenarios.ts';
import { withoutShard } from '../../core/model/shard.ts';
import { sweepOnly } from '../../core/model/sweep.ts';

type RecordedStep = Pick<StepResult, 'id' | 'outcome'>;

export const isOldSweep = (plan: Plan): boolean =>
  modeNameOf(plan) === 'sweep' && !rulesOf(plan).oneSweep;

/** For a run that has not started, as in a resumed campaign. Other plans are returned unchanged. */
export const onCurrentEngine = (plan: Plan): Plan =>
  isOldSweep(plan) ? { ...plan, rules: currentRules, originalRules: plan.rules ?? 1 } : plan;

/**
 * The plan that repeats a recorded run. `steps` are the rows of its verdict; without them, the
 * plan's own selection applies. Other plans than old sweeps are returned unchanged.
 */
export function replayablePlan(plan: Plan, steps: readonly RecordedStep[] = []): Plan {
  if (!isOldSweep(plan)) return plan;
  const converted = withSteps(onCurrentEngine(plan), steps);
  // The same steps may take longer, and a sweep that fitted its limit must not be cut off.
  const wasCutOff = steps.some(({ outcome }) => outcome === 'cut-off');
  return namesSteps(converted) && !wasCutOff ? withoutTimeLimit(converted) : converted;
}

/** Tells the user how a converted plan differs from the recorded one. */
export function oldSweepNote(converted: Plan): string {
  const how = namesSteps(converted)
    ? 'its steps are repeated by name, and their timing may differ'
    : 'it runs the steps that this version plans';
  return `this sweep is from an earlier version of dsp: ${how}`;
}

/** The rows list the steps that ran in their order, and then those that were still due. */
function withSteps(plan: Plan, steps: readonly RecordedStep[]): Plan {
  const planned = steps.filter((step) => !isCalm(step) && step.outcome !== 'not-tried');
  if (planned.length === 0 || sweepScenario in plan.options) return plan;
  const ids = new Set(planned.map(({ id }) => id));
  // The names already say which part of the sweep a shard or a later cluster had.
  const { sweep, options } = withoutShard(plan);
  return {
    ...plan,
    sweep: { fixed: sweep!.fixed },
    options: { ...options, [sweepOnly]: [...ids].join() },
  };
}

const namesSteps = ({ options }: Plan): boolean => sweepOnly in options || sweepScenario in options;

function withoutTimeLimit({ sweep, ...plan }: Plan): Plan {
  const fixed = sweep!.fixed.filter((setting) => setting !== 'timeLimitSeconds');
  return { ...plan, sweep: { ...sweep, fixed } };
}
