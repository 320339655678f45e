/**
 * Creates checkers from their specs in a plan: dsp's own, and those defined in the configuration
 * file.
 */
import { makeChecker } from '../../../checkers/registry.ts';
import type { Checker, CheckerSpec } from '../../core/seams/checker.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { type CheckResult, unknown } from '../../core/findings/verdict.ts';
import { placeOfOwn } from './own-spec.ts';

/** Whether one of the checks needs the configuration file. */
export const needsConfig = (checks: readonly CheckerSpec[]): boolean =>
  checks.some((check) => placeOfOwn(check) !== undefined);

type Workloads = Readonly<Record<string, Workload>>;

/**
 * The checker for a spec. A user-defined one is loaded only when its `check` is called, so that a
 * failure to load it affects this check alone.
 */
export function checkerOf(
  spec: CheckerSpec,
  workloads: Workloads | (() => Promise<Workloads>),
): Checker {
  const place = placeOfOwn(spec);
  if (place === undefined) return makeChecker(spec);
  const { workload, check: at, name } = place;
  return {
    name,
    description: 'a checker of a user’s own',
    async check(input, budget, found) {
      const all = typeof workloads === 'function' ? await workloads() : workloads;
      const own = all[workload]?.ownCheckers?.get(at);
      if (own === undefined) return missing(workload, name);
      // Loaded here, because its schemas take longer to load than most checks take.
      const { checkedResult } = await import('./own-result.ts');
      const tell = (soFar: unknown): void => found?.(checkedResult(name, soFar));
      return checkedResult(name, await own.check(input, budget, tell));
    },
  };
}

const missing = (workload: string, name: string): CheckResult => ({
  checker: name,
  verdict: unknown('undecided'),
  summary: `the checker ${name} of the workload ${workload} is defined in a configuration file that is not here (--config names it)`,
  findings: [],
});
