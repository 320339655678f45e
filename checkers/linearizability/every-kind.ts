/**
 * Extends the first violations of a history to one of each kind, and in a sweep to one of each kind
 * in each step. A violation that a user has accepted then hides no other.
 */
import { staleReadTitle } from '../../src/core/findings/finding-title.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { type HistoryEntries, marksIn } from '../../src/core/history/entry-columns.ts';
import { phaseProcess } from '../../src/core/history/entry.ts';
import { stepLocator } from '../../src/core/history/step-locator.ts';
import { meterOf } from '../meter.ts';
import { anomaliesIn } from './anomalies.ts';
import type { Decided } from './decide.ts';
import { registerLosses } from './lost-writes.ts';
import { findingsOfOtherTitles, type TitleSearch } from './other-titles.ts';
import { withStaleTitle } from './stale-contradictions.ts';

/**
 * `first` are the earliest violations. The result begins with a violation, which becomes the
 * summary and does not depend on `isSummaryOnly`.
 */
export function findingsOfEveryKind(
  history: HistoryEntries,
  decided: Decided,
  first: readonly Finding[],
  search: TitleSearch,
  isSummaryOnly: boolean,
): Finding[] {
  // The history of another tool has no phases, and no gate depends on its kinds.
  if (!marksIn(history).some(({ process }) => process === phaseProcess))
    return isSummaryOnly
      ? [...first]
      : [...first, ...findingsOfOtherTitles(decided, first, search)];
  const { limits, explain } = search;
  const meter = meterOf({ ...limits, timeMsMax: limits.deadlineMs - performance.now() });
  const losses = registerLosses(history, decided, explain, meter);
  const hasStaleReads =
    first.some(({ title }) => title === staleReadTitle) ||
    decided.violations.some(({ problem }) =>
      anomaliesIn(problem).some(({ title }) => title === staleReadTitle),
    );
  const retitle = (finding: Finding): Finding =>
    hasStaleReads ? withStaleTitle(finding, decided.parts, limits) : finding;
  const isLoss = ({ entries }: Finding): boolean => losses.reads.has(entries[0]!);
  const remaining = first.filter((finding) => !isLoss(finding)).map(retitle);
  const found = isLoss(first[0]!)
    ? [...losses.findings, ...remaining]
    : [...remaining, ...losses.findings];
  const scope = { stepAt: stepLocator(history), explained: losses.reads, retitle, effort: 10 };
  return [...found, ...findingsOfOtherTitles(decided, remaining, search, scope)];
}
