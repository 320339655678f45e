/** Lets a checker that lists only some violations keep one for each step of a sweep. */
import { type HistoryEntries, marksIn } from './entry-columns.ts';
import { spanAt, type StepSpan, stepSpans } from './sweep-spans.ts';

/** The id of the step that a history index is in; undefined outside the steps of a sweep. */
export type StepLocator = (index: number | undefined) => string | undefined;

/** Reads the history on first use, so that it costs a check without findings nothing. */
export function stepLocator(history: HistoryEntries): StepLocator {
  let spans: readonly StepSpan[] | undefined;
  return (index) => {
    spans ??= stepSpans(marksIn(history));
    return index === undefined ? undefined : spanAt(spans, index)?.id;
  };
}
