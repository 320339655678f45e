/**
 * Builds the table of a sweep's steps for the verdict. A step is a `violation` if a finding belongs
 * to it; otherwise it is `undecided` or `cut-off` if it could not be judged, `hit-nothing` if its
 * fault had no effect, and else it has passed, perhaps with a warning.
 */
import { fields } from '../../core/data/fields.ts';
import { present } from '../../core/data/present.ts';
import { faultTimeline } from '../../core/faults/timeline.ts';
import { isCalm, type StepResult } from '../../core/findings/sweep-table.ts';
import { type Finding, isWarning } from '../../core/findings/verdict.ts';
import { stepIn, type StepSpan, stepSpans, sweepMarks } from '../../core/history/sweep-spans.ts';
import { actionMarks } from '../../core/model/action-marks.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { Outline, StepCounts } from '../../judge/outline.ts';
import { otherFaultCommand, testCommand } from '../plan/test-command.ts';

type Outcome = Pick<StepResult, 'outcome' | 'why'>;

export const alreadyBroken = 'an earlier step had already broken an invariant';

export function stepResults(
  plan: Plan,
  { marks, steps: counts }: Outline,
  findings: readonly Finding[],
): StepResult[] {
  // An invariant that breaks under load is not checked again.
  const brokenUnderLoad = actionMarks(marks, 'invariant').find(
    (each) => each.failure && each.underLoad,
  );
  const ran = stepSpans(marks).map((span, index): StepResult => {
    const { requests, failed } = counts[index]!;
    const ofStep = findings.filter(({ step }) => step === span.id);
    const lacksInvariant = span.from > (brokenUnderLoad?.index ?? Infinity);
    const passed: Outcome = { outcome: ofStep.some(isWarning) ? 'warning' : 'passed' };
    const outcome: Outcome = ofStep.some(({ kind }) => kind !== 'note')
      ? { outcome: 'violation' }
      : (inconclusiveOutcome(span, ofStep, lacksInvariant) ??
        missedOutcome(span, counts[index]!, counts[0]!) ??
        passed);
    const seconds = span.ended?.recoverySeconds;
    const recovery = Number.isFinite(seconds) && present({ recoverySeconds: seconds });
    return Object.assign(stepIn(span), outcome, { requests, failed }, recovery);
  });
  const [planned] = sweepMarks(marks, 'sweep-planned');
  const hasStopped =
    findings.some(({ kind }) => kind !== 'note') ||
    ran.at(-1)?.outcome === 'undecided' ||
    actionMarks(marks, 'workload-error').length > 0;
  const outcome: StepResult['outcome'] = hasStopped ? 'not-run' : 'cut-off';
  const skipped = [planned?.steps ?? []]
    .flat()
    .map((step) => Object.assign(stepIn(step), { outcome }))
    .filter(({ id }) => !ran.some((step) => step.id === id));
  const withCommand = (step: StepResult): StepResult => ({
    ...step,
    replay: testCommand({ ...plan, options: { ...plan.options, 'sweep.only': step.id } }),
  });
  const notTried = [planned?.notTried ?? []].flat().map((step) => notTriedResult(plan, step));
  return [...ran.concat(skipped).map(withCommand), ...notTried];
}

function inconclusiveOutcome(
  { ended, marks }: StepSpan,
  findings: readonly Finding[],
  lacksInvariant: boolean,
): Outcome | undefined {
  if (ended === undefined) return { outcome: 'cut-off' };
  const has = (...types: string[]) =>
    findings.some((finding) => types.includes(finding.type) && !isWarning(finding));
  const invariants = actionMarks(marks, 'invariant');
  const results = [...invariants, ...actionMarks(marks, 'once')];
  const reasons = [
    ended.recoverySeconds === undefined && 'recovery was not confirmed',
    ended.isInspected !== true && 'once or an invariant gave no result',
    has('pool-shrunk', 'consumer-stopped', 'idle-in-transaction', 'stall', 'unexpected-exit') &&
      'the run was interrupted or the host overloaded',
    (lacksInvariant || invariants.some(({ failure, unfinished }) => failure && !unfinished)) &&
      alreadyBroken,
    results.some(({ unfinished }) => unfinished) && 'effects were still pending',
  ];
  const why = reasons.find((reason) => reason !== false);
  return why === undefined ? undefined : { outcome: 'undecided', why };
}

function missedOutcome(span: StepSpan, counts: StepCounts, calm: StepCounts): Outcome | undefined {
  if (isCalm(span)) return undefined;
  const outcome = 'hit-nothing';
  if (counts.writes === 0 && calm.writes > 0)
    return { outcome, why: 'no write succeeded; if the load used up its data, seed more' };
  if (span.fault === 'give-up')
    return counts.timedOut > 0 ? undefined : { outcome, why: 'no client had to give up' };
  const faults = faultTimeline(span.marks);
  if (faults.some((fault) => fault.outcome === 'installed' && fault.miss === undefined))
    return undefined;
  const last = faults.at(-1);
  return { outcome, why: last?.miss?.why ?? last?.evidence.why ?? 'no fault was confirmed' };
}

function notTriedResult(plan: Plan, step: unknown): StepResult {
  const { why, flags } = fields(step);
  const result = { ...stepIn(step), outcome: 'not-tried', why: String(why) } as const;
  return typeof flags === 'string' ? { ...result, replay: otherFaultCommand(plan, flags) } : result;
}
