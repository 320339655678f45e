/**
 * A node may end with a panic when a call to its disk fails or hangs. Every sweep does that to its
 * nodes, so only the lines from the time of such a fault are excused, and not the whole log.
 */
import { nemesisTraitsOf } from '../src/core/faults/nemesis-traits.ts';
import { faultTimeline } from '../src/core/faults/timeline.ts';
import type { Entry } from '../src/core/history/entry.ts';
import type { NodeLog } from '../src/core/seams/checker.ts';
import { nsPerMs } from '../src/core/time.ts';
import { linesAt } from './log-steps.ts';

/** A line is stamped when dsp sees it, which is a little after it was written. */
const stampDelayNs = 200 * nsPerMs;

export type IsExcusedLine = (log: NodeLog, line: number) => boolean;

export function linesOfCallFaults(marks: readonly Entry[], originNs: number): IsExcusedLine {
  const faults = faultTimeline(marks).filter(
    ({ family }) => nemesisTraitsOf(family).excusesPanics === 'bad-call',
  );
  const rangesOf = (log: NodeLog): (readonly [first: number, after: number])[] => {
    const spans = faults
      .filter(
        ({ evidence, outcome }) =>
          evidence.reachedBy?.includes(log.node) ?? outcome === 'indeterminate',
      )
      .map(({ start, healedNs }) => ({
        from: log.sizeAt?.(originNs + start.invoke.timeNs) ?? 0,
        to: log.sizeAt?.(originNs + healedNs + stampDelayNs) ?? Infinity,
      }));
    if (spans.length === 0) return [];
    const offsets = spans.flatMap(({ from, to }) => [from, to]).toSorted((a, b) => a - b);
    const lines = new Map(linesAt(log, offsets).map((line, i) => [offsets[i], line]));
    return spans.map(({ from, to }) => [lines.get(from) ?? Infinity, lines.get(to) ?? Infinity]);
  };
  const ranges = new Map<NodeLog, ReturnType<typeof rangesOf>>();
  return (log, line) => {
    if (!ranges.has(log)) ranges.set(log, rangesOf(log));
    return ranges.get(log)!.some(([first, after]) => first <= line && line < after);
  };
}
