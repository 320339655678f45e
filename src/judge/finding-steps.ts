/**
 * Assigns the findings of a sweep to its steps. A sweep injects one fault per step, and a finding
 * belongs to the step of its first witness, unless its checker has named one.
 */
import { fields } from '../core/data/fields.ts';
import type { CheckResult, Finding } from '../core/findings/verdict.ts';
import { eachEntry, marksIn } from '../core/history/entry-columns.ts';
import { spanAt, type StepSpan, stepSpans } from '../core/history/sweep-spans.ts';
import { withLastingStep } from '../core/history/lasting-step.ts';
import type { CheckInput } from '../core/seams/checker.ts';
import { brokenAtNs } from '../core/findings/event-evidence.ts';
import { spanOfFinding } from '../core/findings/finding-span.ts';
import { firstWitnessOf } from '../core/findings/revealing-entry.ts';
import { isCalm } from '../core/findings/sweep-table.ts';
import { type Entry, type History, isNemesis } from '../core/history/entry.ts';
import { completionOfInvocation } from './stories/circumstances.ts';

/** Sets `step` in each finding. The result of any other kind of run is returned unchanged. */
export function withSteps(result: CheckResult, { history, logs }: CheckInput): CheckResult {
  const spans = result.findings.length === 0 ? [] : stepSpans(marksIn(history));
  if (spans.length === 0) return result;
  // Finds the step by the index of the finding's history entry. Without one it uses a time: that of
  // the log line in the finding's details, of its last trace event, or the end of its period.
  const spanOf = (finding: Finding): StepSpan | undefined => {
    const { markIndex, node, file, line, toNs } = fields(finding.details);
    if (typeof markIndex === 'number') return spanAt(spans, finding.firstWitness ?? markIndex);
    const index = firstWitnessOf(finding);
    if (index !== undefined) {
      const span = spanAt(spans, index);
      const blamesCalm = span !== undefined && isCalm(span) && finding.kind === 'safety';
      return (blamesCalm ? spanOfLateResponse(index, spans, history) : undefined) ?? span;
    }
    const log = logs?.().find((each) => each.node === node && each.file === file);
    const loggedNs = log?.timeOf?.(Number(line)) ?? brokenAtNs(finding);
    const atNs = loggedNs === undefined ? Number(toNs) : loggedNs - history.header.originNs;
    return spans.find((span) => span.fromNs <= atNs && atNs < span.toNs);
  };
  const withStep = (finding: Finding): Finding => {
    const step = finding.step ?? spanOf(finding)?.id;
    return step === undefined ? finding : { ...finding, step };
  };
  return { ...result, findings: result.findings.map(withStep) };
}

/**
 * Names the likeliest step if only the checks after the last one have failed, so that a failed
 * sweep has a failed step. That is the latest step with a part of the evidence, such as the write
 * that was lost, and otherwise the last step. Evidence in the calm step points to the first fault.
 */
export function withSuspectedStep(
  checks: readonly CheckResult[],
  marks: readonly Entry[],
): readonly CheckResult[] {
  const violations = checks
    .flatMap(({ findings }) => findings)
    .filter(({ kind }) => kind !== 'note');
  const finding = violations.find(({ kind }) => kind === 'safety') ?? violations[0];
  if (finding === undefined || violations.some(({ step }) => step !== undefined)) return checks;
  const spans = stepSpans(marks);
  if (spans.length === 0) return checks;
  const position = spans.findLastIndex(({ from, to }) =>
    finding.entries.some((index) => from <= index && index < to),
  );
  const { id } = (position === 0 ? spans[1] : spans[position]) ?? spans.at(-1)!;
  const reason = position < 0 ? 'ran last' : 'is nearest to the evidence';
  const caveat = `No step showed it, so any may have caused it; ${id} ${reason}.`;
  const story = [...(finding.story ?? []), ...(spans.length > 1 ? [caveat] : [])];
  const suspected: Finding = { ...finding, step: id, isStepSuspected: true, story };
  const withSuspect = (check: CheckResult): CheckResult => ({
    ...check,
    findings: check.findings.map((each) => (each === finding ? suspected : each)),
  });
  return checks.map(withSuspect);
}

/** An operation of the calm step, such as a watch, may return what a later fault has caused. */
function spanOfLateResponse(
  index: number,
  spans: readonly StepSpan[],
  history: History,
): StepSpan | undefined {
  const invoke = eachEntry(history, index).next().value;
  const completion = invoke?.type === 'invoke' && completionOfInvocation(invoke, history);
  if (!completion || completion.type !== 'ok') return undefined;
  const followsFault = marksIn(history).some(
    (mark) => isNemesis(mark.process) && mark.index < completion.index,
  );
  return followsFault ? spanAt(spans, completion.index) : undefined;
}

/** The part of the history that the finding's step covers; undefined if it has no step. */
export const stepOf = (finding: Finding, { history }: CheckInput): StepSpan | undefined =>
  finding.step === undefined ? undefined : spanOfFinding(finding, stepSpans(marksIn(history)));

/**
 * The faults that began in the finding's step, or in an earlier one that left its fault active. All
 * of them if the finding has no step.
 */
export function inStep<Fault extends { readonly fromNs: number }>(
  faults: readonly Fault[],
  finding: Finding,
  input: CheckInput,
): readonly Fault[] {
  const span = stepOf(finding, input);
  if (span === undefined) return faults;
  const spans = withLastingStep(span, stepSpans(marksIn(input.history)));
  return faults.filter(({ fromNs }) =>
    spans.some((each) => each.fromNs <= fromNs && fromNs < each.toNs),
  );
}
