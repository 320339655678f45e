/**
 * The plans of a configuration, one for each run of `--repeat`. They differ only in their seeds, so
 * all are checked at once.
 */
import type { CompleteConfig } from '../config/schema.ts';
import { seedOfRun, settingsFromConfig } from '../config/settings.ts';
import type { Plan, SettingSources } from '../core/model/plan.ts';
import { planForWorkload, withNeededWorkloads } from '../run/clusters/further-workloads.ts';
import type { Definitions } from '../run/plan/definitions.ts';
import { makePlan } from '../run/plan/plan.ts';
import { furtherWorkloadsOf } from '../run/promises/needed-workloads.ts';

/** The number of runs; unlimited for `--until-fail` without `--repeat`. */
export const runCount = ({
  repeat,
  untilFail,
}: Pick<CompleteConfig, 'repeat' | 'untilFail'>): number =>
  untilFail && repeat === 1 ? Number.POSITIVE_INFINITY : repeat;

/** Validates eagerly: an invalid plan throws a usage error here, not on the first iteration. */
export function plansOf(
  config: CompleteConfig,
  definitions: Definitions,
  given?: SettingSources,
  { addsWorkloads = false } = {},
): Iterator<Plan> & Iterable<Plan> & { readonly first: Plan } {
  const plan = makePlan(settingsFromConfig(config, given), definitions);
  const first = addsWorkloads ? withNeededWorkloads(plan, definitions) : plan;
  for (const workload of furtherWorkloadsOf(first)) planForWorkload(first, workload, definitions);
  return Object.assign(withSeeds([first], runCount(config)), { first });
}

/** Each plan with its own seed, and then each with the next one. */
export function* withSeeds(plans: readonly Plan[], seeds: number): Generator<Plan> {
  for (let ordinal = 1; ordinal <= seeds; ordinal++)
    for (const plan of plans) yield { ...plan, seed: seedOfRun(plan.seed, ordinal) };
}
