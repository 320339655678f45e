/**
 * Rewords the findings of list-append that amount to a lost append. Such a finding is a cycle with
 * one anti-dependency (G-single): a read that misses an append which was acknowledged before the
 * read began. The append is "lost" if no read ever shows it, and only "missed" if some read does.
 *
 * The finding keeps its type and its cycle, which may prove more: a cycle without real time also
 * violates weaker levels. The reader and the writer alone are a proof only for a level that
 * respects real time.
 */
import { durationText } from '../../../src/core/text/duration.ts';
import { eachEntry } from '../../../src/core/history/entry-columns.ts';
import type { History } from '../../../src/core/history/entry.ts';
import type {
  IsolationCycle,
  IsolationStep,
  MissingAppend,
} from '../../../src/core/findings/isolation.ts';
import type { CheckResult, Finding } from '../../../src/core/findings/verdict.ts';
import { excludedBy } from '../levels/levels.ts';

/** A cycle of at most this many steps is easy to follow, and is not shortened. */
const readableStepsMax = 3;

/**
 * Rewords the findings, and the summary if the first finding changed. A history without real time
 * (`header.order` is set) is left alone.
 */
export function withLostAppends(result: CheckResult, history: History, level: string): CheckResult {
  if (result.verdict.verdict !== 'invalid' || history.header.order !== undefined) return result;
  const levelHasRealTime = excludedBy(['G-single-item-realtime']).has(level);
  const findings = result.findings.map((finding) =>
    asLostAppend(finding, history, levelHasRealTime),
  );
  const original = result.findings[0]!;
  const reworded = findings[0]!;
  if (original === reworded) return { ...result, findings };
  return {
    ...result,
    findings,
    summary: `${reworded.summary}; ${result.summary.replace(`: ${original.summary}`, '')}`,
  };
}

function asLostAppend(finding: Finding, history: History, levelHasRealTime: boolean): Finding {
  if (finding.kind !== 'safety' || !finding.type.startsWith('G-single')) return finding;
  const { steps } = finding.details as IsolationCycle;
  const missed = steps.find(({ because }) => because === 'rw');
  if (missed?.to.outcome !== 'ok' || missed.to.completeIndex! > missed.from.invokeIndex)
    return finding;
  const { from: read, to: write, key, values, neverRead } = missed;
  const reader = `T${read.invokeIndex}`;
  const writer = `T${write.invokeIndex}`;
  const order: IsolationStep = {
    from: write,
    to: read,
    because: 'realtime',
    description: `${writer} had completed before ${reader} began`,
  };
  const isShortened = levelHasRealTime && steps.length > readableStepsMax;
  if (!neverRead && !isShortened) return finding;
  // Evidence that the writer took effect in part: a step of the cycle reads another of its appends.
  const visiblePart = steps.find(
    ({ from, because }) => from.invokeIndex === write.invokeIndex && because === 'wr',
  );
  const missingAppend: MissingAppend = {
    anomaly: neverRead ? 'lost' : 'missed',
    reader: read.invokeIndex,
    writer: write.invokeIndex,
  };
  const ago = timeBetween(history, write.completeIndex!, read.invokeIndex);
  return {
    ...finding,
    summary: `${missingAppend.anomaly} append: ${reader} read key ${key} without ${values![1]}, which ${writer} had appended ${ago}before`,
    story: [
      `${neverRead ? 'No read ever' : 'Another read'} shows ${values![1]}${visiblePart ? `; another part of ${writer} took effect: ${visiblePart.description}` : ''}.`,
    ],
    entries: [
      ...new Set([read.invokeIndex, write.invokeIndex, ...(isShortened ? [] : finding.entries)]),
    ],
    details: { steps, ...(isShortened && { shortProof: [missed, order] }), missingAppend },
  };
}

/**
 * The time between two entries with a trailing space, such as `31 s `. It is empty for a history
 * without real times, which is recognised by entries that are at most a nanosecond apart.
 */
function timeBetween(history: History, from: number, to: number): string {
  const [first, last] = [from, to].map((index) => eachEntry(history, index).next().value);
  if (first?.index !== from || last?.index !== to) return '';
  const timeNs = last.timeNs - first.timeNs;
  return timeNs > to - from ? `${durationText(timeNs)} ` : '';
}
