/**
 * Loads a run that is to be repeated: its folder, its plan, and the definitions that the plan
 * needs.
 */
import type { Plan } from '../core/model/plan.ts';
import { type Definitions, definitionsFor } from '../run/plan/definitions.ts';
import { checkPlan } from '../run/plan/plan.ts';
import { readPlan } from '../store/read-run.ts';
import { generatedScenarioIn } from '../store/generated-scenario.ts';
import { finishedRun } from './finished-run.ts';
import type { ParsedFlags } from './select-pattern.ts';
import { trustedPlan } from './trusted-plan.ts';

export interface RecordedRun {
  readonly folder: string;
  readonly plan: Plan;
  readonly definitions: Definitions;
}

/**
 * Throws a usage error for a plan that cannot run here, and a data error for one that cannot be
 * read.
 */
export async function recordedRun(
  wanted: string,
  outFolder: string,
  flags: ParsedFlags,
): Promise<RecordedRun> {
  const folder = finishedRun(wanted, outFolder);
  const scenario = flags['scenario'] ?? generatedScenarioIn(folder);
  const plan = await trustedPlan(readPlan(folder), { ...flags, scenario });
  const definitions = await definitionsFor(plan, process.cwd());
  checkPlan(plan, definitions);
  return { folder, plan, definitions };
}
