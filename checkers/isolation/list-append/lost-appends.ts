/**
 * Reports a cycle as a lost append if its one anti-dependency is a read that misses an append that
 * had been acknowledged before, and that no read ever shows. If some read does, it is only missed.
 *
 * The finding keeps its type and its cycle, which may prove more: one without real time also
 * violates weaker levels. The two transactions alone are a proof only for a level with real time.
 */
import { durationText } from '../../../src/core/text/duration.ts';
import { eachEntry } from '../../../src/core/history/entry-columns.ts';
import type { History } from '../../../src/core/history/entry.ts';
import type { IsolationCycle, IsolationStep } from '../../../src/core/findings/isolation.ts';
import type { CheckResult, Finding } from '../../../src/core/findings/verdict.ts';
import { excludedBy } from '../levels/levels.ts';

/** A cycle of at most this many steps is easy to follow, and is not shortened. */
const readableStepsMax = 3;

export function withLostAppends(result: CheckResult, history: History, level: string): CheckResult {
  if (result.verdict.verdict !== 'invalid' || history.header.order !== undefined) return result;
  const hasRealTime = excludedBy(['G-single-item-realtime']).has(level);
  const findings = result.findings.map((finding) => asLostAppend(finding, history, hasRealTime));
  const before = result.findings[0]!;
  const after = findings[0]!;
  if (before === after) return { ...result, findings };
  return {
    ...result,
    findings,
    summary: `${after.summary}; ${result.summary.replace(`: ${before.summary}`, '')}`,
  };
}

function asLostAppend(finding: Finding, history: History, hasRealTime: boolean): Finding {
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
  const isShortened = hasRealTime && steps.length > readableStepsMax;
  if (!neverRead && !isShortened) return finding;
  const visiblePart = steps.find(
    ({ from, because }) => from.invokeIndex === write.invokeIndex && because === 'wr',
  );
  const ago = timeBetween(history, write.completeIndex!, read.invokeIndex);
  return {
    ...finding,
    summary: `${neverRead ? 'lost' : 'missed'} append: ${reader} read key ${key} without ${values![1]}, which ${writer} had appended ${ago}before`,
    story: [
      `${neverRead ? 'No read ever' : 'Another read'} shows ${values![1]}${visiblePart ? `; another part of ${writer} took effect: ${visiblePart.description}` : ''}.`,
    ],
    entries: [
      ...new Set([read.invokeIndex, write.invokeIndex, ...(isShortened ? [] : finding.entries)]),
    ],
    details: isShortened ? { steps, shortProof: [missed, order] } : { steps },
  };
}

/** `31 s `; empty for a history without times, whose entries are a nanosecond apart at most. */
function timeBetween(history: History, from: number, to: number): string {
  const [first, last] = [from, to].map((index) => eachEntry(history, index).next().value);
  if (first?.index !== from || last?.index !== to) return '';
  const timeNs = last.timeNs - first.timeNs;
  return timeNs > to - from ? `${durationText(timeNs)} ` : '';
}
