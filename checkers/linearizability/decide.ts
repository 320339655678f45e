/**
 * Decides which objects (keys) of a history are linearizable, without computing counterexamples. A
 * `Part` is one such object. With the default engine, a quick pass settles the easy ones, and only
 * the others are searched.
 */
import type { HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { columnsOf } from '../../src/core/history/paired-entries.ts';
import type { Budget } from '../../src/core/seams/checker.ts';
import { meterOf } from '../meter.ts';
import type { Engine, Limits } from './engine.ts';
import { type EngineName, engines, stepsFirst } from './engines.ts';
import { searchByRevisions } from './etcd/search.ts';
import type { Model } from './model.ts';
import { type Part, quickParts, wholeParts } from './parts.ts';
import { decideQueue } from './queue/order.ts';
import type { Judged } from './results.ts';
import { searchAll, type Violation } from './search.ts';

export interface Decided extends Judged {
  /** No operation succeeded, so there is nothing to check. */
  readonly isVacuous: boolean;
  readonly operations: number;
  readonly violations: readonly Violation[];
  /** Parts for which an engine returned an invalid order. */
  readonly refuted: readonly Part[];
}

export interface Reading {
  readonly engine: EngineName;
  /** Whether a refused compare-and-set proves that the value was different. */
  readonly failedIsEvidence: boolean;
}

/** Throws `BudgetEnded` if the budget ends while the history is read. */
export function decide(
  model: Model,
  history: HistoryEntries,
  { engine, failedIsEvidence }: Reading,
  budget: Budget,
): Decided {
  const limits = limitsOf(budget);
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
    violations: searched.violations.map((each): Violation => ({
      ...each,
      partIndex: toSearch[each.partIndex]!,
    })),
    undecided: searched.undecided.map(({ place, outcome }) => ({
      place: toSearch[place]!,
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
export const limitsOf = ({ timeMsMax, memoryBytesMax }: Budget): Omit<Limits, 'stepsMax'> => ({
  memoryBytesMax,
  deadlineMs: performance.now() + timeMsMax,
});
