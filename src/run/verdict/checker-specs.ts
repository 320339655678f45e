/** Selects the checks that judge a run, as data. */
import { invariantNamesOf } from '../../../nodes/patterns/registry.ts';
import { dataError } from '../../core/errors.ts';
import type { Budget, CheckerSpec } from '../../core/seams/checker.ts';
import type { Plan } from '../../core/model/plan.ts';
import { rulesOf } from '../../core/model/rules.ts';
import { builtIn } from '../plan/definitions.ts';

/**
 * The workload's checks, then those of every run, then the invariants of the system's patterns. A
 * check of the workload replaces the general check by the same checker. The plan names them all, so
 * this works without the definitions of the system and the workload.
 */
export function checkerSpecsOf(plan: Plan): readonly CheckerSpec[] {
  const { workload, options } = plan;
  const checks = plan.checks ?? ownEntry(builtIn.workloads, workload)?.checks(options);
  if (checks === undefined)
    throw dataError(`the plan has no checks, and its workload ${workload} is not known`);
  const others = generalChecks(plan).filter(
    (name) => !checks.some(({ checker }) => checker === name),
  );
  return [...checks, ...others.map((checker) => ({ checker }))];
}

/** The checkers that judge every run, whatever its workload. */
export function generalChecks(plan: Plan): readonly string[] {
  // An exploration judges crashes and recovery trial by trial.
  if (plan.explore) return ['assertions'];
  const { system, invariants } = plan;
  const patterns = ownEntry(builtIn.systems, system)?.patterns ?? [];
  const { assertions, calmBounds } = rulesOf(plan);
  const newer = [...(assertions ? ['assertions'] : []), ...(calmBounds ? ['calm'] : [])];
  return [...commonCheckers, ...newer, ...(invariants ?? invariantNamesOf(patterns))];
}

/** A damaged plan may contain any name, even `toString`. */
const ownEntry = <T>(entries: Readonly<Record<string, T>>, name: string): T | undefined =>
  Object.hasOwn(entries, name) ? entries[name] : undefined;

const commonCheckers = ['availability', 'unexpected-exits', 'leaks', 'log-patterns'];

/** The limits of each checker. */
export const budgetOf = (plan: Plan): Budget => ({
  timeMsMax: plan.checkBudgetSeconds * 1000,
  memoryBytesMax: plan.checkMemoryMegabytes * 2 ** 20,
});
