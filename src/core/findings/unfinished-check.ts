/**
 * The note for a check that found a violation and then ran out of time or memory, or crashed. Its
 * verdict is still `invalid`. A user may excuse that violation as known, and the note then prevents
 * the unchecked rest of the history from passing.
 */
import type { Finding, UnknownReason } from './verdict.ts';

export const unfinishedCheck = 'unfinished-check';

export const unfinishedNote = (
  reason: UnknownReason = 'budget',
  summary = 'the budget ended before the whole history was checked, so there may be other violations',
): Finding => ({ type: unfinishedCheck, title: reason, kind: 'note', summary, entries: [] });

export const uncheckedStep = 'unchecked-step';

/** The note for a step of a sweep in which a check may have missed a violation. */
export const uncheckedStepNote = (step: string): Finding => ({
  type: uncheckedStep,
  kind: 'note',
  step,
  summary: `the search for further violations did not cover all of step ${step}`,
  entries: [],
});
