/**
 * Collects everything that a report needs from a history in one pass, so that a long history does
 * not have to fit in memory.
 */
import { type Entry, isClient } from '../core/history/entry.ts';
import { entryPairsOf } from '../core/history/operation.ts';
import type { FunctionFigures, Series } from './model.ts';
import { FunctionTotals, SeriesOverTime } from './series.ts';
import { OperationSample, type ShownOperations, toShown } from './shown-operations.ts';
import type { TimeRange } from './time-model.ts';

export interface HistorySummary {
  readonly operations: ShownOperations;
  readonly functions: readonly FunctionFigures[];
  readonly series: Series;
  /** The entries of nemeses and phases. */
  readonly marks: readonly Entry[];
}

/** `operations` is the approximate count; `referenced` are the entries that findings refer to. */
export function summariseHistory(
  entries: Iterable<Entry>,
  { range, operations }: { readonly range: TimeRange; readonly operations: number },
  referenced: ReadonlySet<number>,
): HistorySummary {
  const marks: Entry[] = [];
  const sample = new OperationSample(referenced);
  const functions = new FunctionTotals();
  const series = new SeriesOverTime(range, operations);
  // Also collects the other entries as a side effect, so that one pass is enough.
  const keepClientEntry = (entry: Entry): boolean => {
    const fromClient = isClient(entry.process);
    if (!fromClient) marks.push(entry);
    return fromClient;
  };
  for (const pair of entryPairsOf(entries, keepClientEntry)) {
    const operation = toShown(pair);
    for (const each of [sample, functions, series]) each.add(operation);
  }
  return {
    operations: sample.shown(),
    functions: functions.figures(),
    series: series.series(),
    marks,
  };
}
