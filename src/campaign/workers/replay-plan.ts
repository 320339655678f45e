/** Replays a plan from a program. Used by the regression test that `dsp shrink` writes. */
import { harnessError } from '../../core/errors.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import type { Plan } from '../../core/model/plan.ts';
import { planSchema } from '../../store/plan-schema.ts';
import { checked } from '../../store/read-json.ts';
import type { BriefVerdict } from './task.ts';

/** The result of `replayPlan`. */
export type PlayedPlan = BriefVerdict;

/**
 * Runs the plan and judges it in this process, without leaving any files. Under the simulator the
 * same plan gives the same run. User-defined systems are looked up in the configuration file that
 * the plan names, or else in that of the working folder. Rejects if the run itself failed, so that
 * an empty list of findings always means that the run was judged.
 */
export async function replayPlan(given: Plan): Promise<PlayedPlan> {
  const plan = checked(given, planSchema, 'the plan');
  // Imported here, because a configuration file that imports dsp-harness does not need it.
  const { perform } = await import('./perform.ts');
  const never = new AbortController().signal;
  const mode = traitsOf(plan.runtime).isVirtual ? 'simulate' : 'run';
  const task = { mode, plan, secondsMax: Number.POSITIVE_INFINITY } as const;
  const { verdict } = await perform(task, { signal: never, stopNow: never });
  if (verdict.error !== undefined && verdict.verdict === 'error')
    throw harnessError(`the plan could not be run: ${verdict.error}`);
  if (verdict.verdict === 'unknown' && verdict.reason !== 'vacuous')
    throw harnessError(`the plan's run could not be judged: ${verdict.summary}`);
  return verdict;
}
