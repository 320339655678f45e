/** Questions about a workload's checks, and about their results, that several promises ask. */
import type { CheckResult } from '../findings/verdict.ts';
import type { JudgingWorkload } from './definition.ts';

export const hasAnyCheck = ({ checks }: JudgingWorkload, ...checkers: string[]): boolean =>
  checks.some(({ checker }) => checkers.includes(checker));

/** Whether its client refuses some operations without a request. Those count as responses. */
export const refusesLocally = (workload: JudgingWorkload): boolean =>
  hasAnyCheck(workload, 'lock', 'snapshots', 'siblings');

export function whyUndecided(
  checks: readonly CheckResult[],
  checkers: readonly string[],
): string | undefined {
  const open = checks.find(
    ({ checker, verdict, notApplicable }) =>
      checkers.includes(checker) && verdict.verdict === 'unknown' && !notApplicable,
  );
  return open && `the check ${open.checker} gave no result`;
}
