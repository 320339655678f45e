/**
 * A check that found a violation and then ran out of budget, or crashed, is still `invalid`. A note
 * records that it did not finish, so that a gate which excuses the violation does not pass the rest
 * of the history unchecked.
 */
import type { Finding, UnknownReason } from './verdict.ts';

export const unfinishedCheck = 'unfinished-check';

export const unfinishedNote = (
  reason: UnknownReason = 'budget',
  summary = 'the budget ended before the whole history was checked, so there may be other violations',
): Finding => ({ type: unfinishedCheck, title: reason, kind: 'note', summary, entries: [] });
