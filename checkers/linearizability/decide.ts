/**
 * Decides which objects (keys) of a history are linearizable, without computing counterexamples. A
 * `HistoryPart` is one such object. With the default engine, a quick pass settles the easy ones,
 * and only the others are searched.
 */
import type { HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { columnsOf } from '../../src/core/history/paired-entries.ts';
import type { Budget } from '../../src/core/seams/checker.ts';
import { meterOf } from '../meter.ts';
import type { Engine, SearchLimits } from './engine.ts';
import { type EngineName, engines, stepsFirst } from './engines.ts';
import { searchByRevisions } from './etcd/search.ts';
import type { Model } from './model.ts';
import { type HistoryPart, quickParts, wholeParts } from './parts.ts';
import { decideQueue } from './queue/order.ts';
import type { JudgedParts } from './results.ts';
import { searchAll, type PartViolation } from './search.ts';

export interface Decided extends JudgedParts {
  /** No operation succeeded, so there is nothing to check. */
  readonly isVacuous: boolean;
  readonly operations: number;
  readonly violations: readonly PartViolation[];
  /** Parts for which an engine returned an invalid order. */
  readonly refuted: readonly HistoryPart[];
}

export interface DecideOptions {
  readonly engine: EngineName;
  /** Whether a refused compare-and-set proves that the value was different. */
  readonly failedIsEvidence: boolean;
}

/** Throws `BudgetEnded` if the budget ends while the history is read. */
export function decide(
  model: Model,
  history: HistoryEntries,
  { engine, failedIsEvidence }: DecideOptions,
  budget: Budget,
): Decided {
  const limits = searchLimitsOf(budget);
  const meter = meterOf(budget);
  const entries = columnsOf(history);
  const quick = engine === 'dsp' ? quickParts(entries, model, failedIsEvidence, meter) : undefined;
  const parts = quick ?? wholeParts(entries, model, failedIsEvidence, meter);
  const toSearch = parts.okCount === 0 ? [] : parts.undecided;
  const searched = searchAll(
    engine === 'dsp' ? directOrSearch : engines[engine],
    toSearch.map((index) => () => parts.list[index]!.problem()),
    { ...limits, stepsFirst: stepsFirst[engine] },
  );
  // The search numbers its results by their index in `toSearch`. Map them to indexes of parts.
  return {
    isVacuous: parts.okCount === 0,
    operations: parts.operations,
    parts: parts.list,
    violations: searched.violations.map((each): PartViolation => ({
      ...each,
      partIndex: toSearch[each.partIndex]!,
    })),
    undecided: searched.undecided.map(({ partIndex, outcome }) => ({
      partIndex: toSearch[partIndex]!,
      outcome,
    })),
    refuted: searched.refuted.map((index) => parts.list[toSearch[index]!]!),
    steps: searched.steps,
  };
}

/**
 * Uses the special algorithms for queues and etcd, which return undefined where they do not apply,
 * and otherwise the general search.
 */
const directOrSearch: Engine = (problem, limits) =>
  decideQueue(problem) ?? searchByRevisions(problem, limits) ?? engines.dsp(problem, limits);

/** Limits for an engine; the time counts from this call. */
export const searchLimitsOf = ({
  timeMsMax,
  memoryBytesMax,
}: Budget): Omit<SearchLimits, 'stepsMax'> => ({
  memoryBytesMax,
  deadlineMs: performance.now() + timeMsMax,
});
