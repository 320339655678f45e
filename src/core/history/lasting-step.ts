/** A step of a sweep may leave its fault active, such as a wrong clock, while later steps run. */
import { type StepSpan, sweepMarks } from './sweep-spans.ts';

/** The step, preceded by the one whose fault was still active during it, if there is one. */
export function withLastingStep(span: StepSpan, spans: readonly StepSpan[]): StepSpan[] {
  const after = sweepMarks(span.marks, 'sweep-step')[0]?.after;
  const lasting = spans.findLast(({ id, from }) => id === after && from < span.from);
  return lasting ? [lasting, span] : [span];
}
