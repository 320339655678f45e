/**
 * Selects the checks that decide a run's verdict. A check that found nothing to judge (it is
 * vacuous) makes the run unknown, because a run in which nothing relevant happened must not pass.
 *
 * There are two exceptions. A run of a schedule (a fixed list of operations and faults) ignores
 * vacuous checks if the schedule took effect. And once a check of the workload has judged
 * something, checks that do not apply to the run are ignored.
 */
import type { Plan } from '../../core/model/plan.ts';
import { type CheckResult, isVacuous } from '../../core/findings/verdict.ts';
import { effectiveFaults, type RunCounts } from '../../store/verdict-file.ts';
import { generalCheckersOf } from './checker-specs.ts';
import { patternsChecker } from './pattern-check.ts';

export function decidingChecks(
  plan: Plan,
  checks: readonly CheckResult[],
  counts: RunCounts,
): readonly CheckResult[] {
  if (plan.schedule !== undefined && tookEffect(counts))
    return checks.filter((check) => !isVacuous(check));
  const generalCheckers = new Set([
    ...generalCheckersOf(plan),
    ...bookkeepingCheckers,
    patternsChecker,
  ]);
  const isWorkloadJudged = checks.some(
    (check) => !generalCheckers.has(check.checker) && !isVacuous(check),
  );
  // The check of the declared patterns speaks for their invariants that had no data.
  return checks.filter(
    ({ notApplicable, pattern }) => !notApplicable || (!isWorkloadJudged && pattern === undefined),
  );
}

/**
 * Checks of the run itself. Like the general checkers, they do not show that the workload was
 * judged.
 */
const bookkeepingCheckers = ['completeness', 'stats', 'sweep', 'unhandled-errors'];

/**
 * Whether an operation succeeded and, if there were faults, one of them had an effect. A schedule
 * may have been reduced on purpose, so that is enough for it, although it would be too little for a
 * run drawn from a seed.
 */
function tookEffect(counts: RunCounts): boolean {
  const faults = counts.faultsInstalled + counts.faultsSkipped + counts.faultsIndeterminate;
  return counts.ok > 0 && (faults === 0 || effectiveFaults(counts) > 0);
}
