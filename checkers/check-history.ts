/** Runs a checker on a history in memory, which a user's test recorded or read from a file. */
import type { Entry, History } from '../src/core/history/entry.ts';
import { type Budget, defaultBudget, type OwnChecker } from '../src/core/seams/checker.ts';
import { traceOf } from '../src/core/model/trace.ts';
import type { CheckResult } from '../src/core/findings/verdict.ts';

/** An entry whose index is its position in the list. */
export type RecordedEntry = Omit<Entry, 'index' | 'timeNs'> & Partial<Pick<Entry, 'timeNs'>>;

/**
 * The verdict on a history, or on entries in the order in which they were recorded: an invocation
 * before its operation is sent, a completion after its result has arrived. Entries without
 * timestamps are a nanosecond apart. Throws a `data` error for a history that is not well formed,
 * or that the checker cannot read.
 */
export async function checkHistory(
  checker: OwnChecker,
  recorded: History | readonly RecordedEntry[],
  budget: Budget = defaultBudget,
): Promise<CheckResult> {
  const history = 'header' in recorded ? recorded : historyOf(recorded);
  return checker.check({ history, trace: traceOf([]), nodes: [] }, budget);
}

/** Gives each entry its index, and a timestamp if it has none. */
export const historyOf = (entries: readonly RecordedEntry[]): History => ({
  header: { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' },
  entries: entries.map((entry, index) => Object.assign({ timeNs: index }, entry, { index })),
  torn: false,
});
