/**
 * Decides whether a run is complete, and limits the verdict if not. It reads the phase marks, the
 * entries of the history that begin each phase; the last one of a complete run is `done`.
 *
 * A run may be interrupted, for example by Ctrl-C. That may also have killed the nodes, and a
 * system that had no time to recover has not violated liveness. So an incomplete run is checked for
 * safety only. It is never valid, because the missing part of its history may contain a violation:
 * its verdict is at best unknown, with the reason `torn`.
 */
import { doubtedStall } from '../../../checkers/availability/doubted-stall.ts';
import { fieldOf } from '../../../checkers/availability/marks.ts';
import type { Entry } from '../../core/history/entry.ts';
import { type CheckResult, unknown, valid } from '../../core/findings/verdict.ts';

/**
 * The checks of a run, and one that reports whether it is complete. `error` is the known failure of
 * the run.
 */
export function withCompleteness(
  checks: readonly CheckResult[],
  phases: readonly Entry[],
  error: string | undefined,
): readonly CheckResult[] {
  const problem = earlyEnd(phases, error);
  const base = { checker: 'completeness', findings: [] };
  if (problem === undefined)
    return [...checks, { ...base, verdict: valid, summary: 'the history is whole' }];
  const summary = checks.some(({ checker }) => checker === 'explore')
    ? problem
    : `${problem}: only safety is checked`;
  // The `explore` check (of `dsp explore`) stays as it is, because an exploration confirms each of
  // its findings before it continues.
  const limited = checks.map((check) => (check.checker === 'explore' ? check : safetyOnly(check)));
  return [{ ...base, verdict: unknown('torn'), summary }, ...limited];
}

/**
 * Whether the run was interrupted. Also true for a history without an end mark, as after dsp itself
 * was killed.
 */
export function isInterrupted(phases: readonly Entry[]): boolean {
  const end = endOf(phases);
  return end === undefined || fieldOf(end, 'interrupted') === true;
}

const endOf = (phases: readonly Entry[]): Entry | undefined => phases.find(({ f }) => f === 'done');

/** Describes why the run is incomplete; undefined if it is complete. */
function earlyEnd(phases: readonly Entry[], error: string | undefined): string | undefined {
  if (error !== undefined) return `the run failed (${error})`;
  if (endOf(phases) === undefined)
    return `the run ended early, in its phase ${phases.at(-1)?.f ?? 'set-up'}`;
  return isInterrupted(phases) ? 'the run was interrupted' : undefined;
}

/** Weakens a liveness violation to unknown, and puts its findings in doubt. */
const safetyOnly = (check: CheckResult): CheckResult => ({
  ...check,
  verdict:
    check.verdict.verdict === 'invalid' && check.verdict.kind === 'liveness'
      ? unknown('torn')
      : check.verdict,
  findings: check.findings.map((finding) =>
    finding.kind === 'liveness' ? doubtedStall(finding, 'the run ended early') : finding,
  ),
});
