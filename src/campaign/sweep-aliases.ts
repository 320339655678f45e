/**
 * Earlier versions titled every violation of linearizability in a step of a sweep `contradiction`.
 * Such a line of `--known` does not say which bug it was written for. It is taken for one kind
 * only: stale reads if the sweep has any, and otherwise its first violation, never a lost write.
 */
import { lostWrite, staleReadTitle, titleOf } from '../core/findings/finding-title.ts';
import type { Finding } from '../core/findings/verdict.ts';

type StepFinding = Pick<Finding, 'type' | 'title' | 'summary' | 'step'>;

/** The title among a check's findings that a `contradiction` line also stands for, if any. */
export function formerContradiction(findings: readonly StepFinding[]): string | undefined {
  const titles = findings
    .filter(({ type, step }) => type === 'not-linearizable' && step !== undefined)
    .map(titleOf);
  return titles.includes(staleReadTitle)
    ? staleReadTitle
    : titles.find((title) => title !== lostWrite);
}
