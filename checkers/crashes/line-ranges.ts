/** Finds the lines that a log gained in periods of a run. */
import type { NodeLog } from '../../src/core/seams/checker.ts';
import { nsPerMs } from '../../src/core/time.ts';
import { linesAt } from '../log-steps.ts';
import type { Period } from './excuse-periods.ts';

/** A line is stamped when dsp sees it, which is a little after it was written. */
const stampDelayNs = 250 * nsPerMs;

/**
 * Returns the periods in which a line may have been written. A log without stamps, as that of a
 * simulation in memory, has each line in all of them.
 */
export function periodsOfLines<Each extends Period>(
  log: NodeLog,
  periods: readonly Each[],
  originNs: number,
): (line: number) => Each[] {
  let ranges: readonly (readonly [first: number, after: number])[] | undefined;
  return (line) => {
    ranges ??= rangesOf(log, periods, originNs);
    return periods.filter((_, index) => ranges![index]![0] <= line && line < ranges![index]![1]);
  };
}

function rangesOf(log: NodeLog, periods: readonly Period[], originNs: number): [number, number][] {
  const spans = periods.map(({ fromNs, toNs }) => ({
    from: log.sizeAt?.(originNs + fromNs) ?? 0,
    to: log.sizeAt?.(originNs + toNs + stampDelayNs) ?? Infinity,
  }));
  const offsets = spans.flatMap(({ from, to }) => [from, to]).toSorted((a, b) => a - b);
  const lines = new Map(linesAt(log, offsets).map((line, index) => [offsets[index], line]));
  return spans.map(({ from, to }) => [lines.get(from) ?? Infinity, lines.get(to) ?? Infinity]);
}
