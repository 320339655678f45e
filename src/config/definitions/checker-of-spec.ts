/**
 * Creates checkers from their specs in a plan. A spec is a checker's name and options as plain
 * data. It stands for a built-in checker, or for a custom one that the configuration file defines.
 * For a custom one, `customCheckerReferenceOf` returns its workload and its index in that
 * workload's `checks`.
 */
import { makeChecker } from '../../../checkers/registry.ts';
import type { Checker, CheckerSpec } from '../../core/seams/checker.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { type CheckResult, unknown } from '../../core/findings/verdict.ts';
import { customCheckerReferenceOf } from './custom-checker-spec.ts';

/** Whether one of the checks needs the configuration file. */
export const needsConfig = (checks: readonly CheckerSpec[]): boolean =>
  checks.some((check) => customCheckerReferenceOf(check) !== undefined);

type Workloads = Readonly<Record<string, Workload>>;

/**
 * The checker for a spec. A user-defined one is loaded only when its `check` is called, so that a
 * failure to load it affects this check alone.
 */
export function checkerOf(
  spec: CheckerSpec,
  workloads: Workloads | (() => Promise<Workloads>),
): Checker {
  const reference = customCheckerReferenceOf(spec);
  if (reference === undefined) return makeChecker(spec);
  const { workload, check: index, name } = reference;
  return {
    name,
    description: 'a custom checker',
    async check(input, budget, found) {
      const byName = typeof workloads === 'function' ? await workloads() : workloads;
      const customChecker = byName[workload]?.ownCheckers?.get(index);
      if (customChecker === undefined) return missingCheckerResult(workload, name);
      // Loaded here, because its schemas take longer to load than most checks take.
      const { checkedResult } = await import('./custom-checker-result.ts');
      const reportPartial = (partialResult: unknown): void =>
        found?.(checkedResult(name, partialResult));
      return checkedResult(name, await customChecker.check(input, budget, reportPartial));
    },
  };
}

const missingCheckerResult = (workload: string, name: string): CheckResult => ({
  checker: name,
  verdict: unknown('undecided'),
  summary: `the checker ${name} of the workload ${workload} is defined in a configuration file that is not here (--config names it)`,
  findings: [],
});
