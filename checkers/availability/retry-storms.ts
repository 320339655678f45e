/**
 * Finds a steady rate that was served before a fault, and is not served within the recovery bound
 * after it. The usual cause is a retry storm: a server that handles 20 requests a second gets 8. An
 * outage fills its queue, so that each request times out and is sent three times. It now gets 24,
 * and never catches up. The check of recovery misses this, because it ends the load first.
 *
 * A sweep marks the periods to compare. In any other run, they are the periods without a fault that
 * are long enough.
 */
import { fields } from '../../src/core/data/fields.ts';
import { nemesisTraitsOf } from '../../src/core/faults/nemesis-traits.ts';
import { notTested } from '../../src/core/findings/effect-notes.ts';
import { gradeOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import type { HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { stepSpans } from '../../src/core/history/sweep-spans.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { countErrors, mostOften } from './counts.ts';
import { type FaultImpact, faultImpactsIn } from './disturbances.ts';
import { fieldOf, numberInMark } from './marks.ts';
import { collapseIn, type LoadPeriod, steadyRateIn } from './steady-load.ts';

/** The `f` of a sweep's mark whose value is a `LoadComparison`. */
export const loadCompared = 'steady-load-compared';
/** The `f` of a sweep's mark that has no periods to compare. Its value is `{ why }`. */
export const loadNotCompared = 'steady-load-not-compared';

/** The same load before a fault and after its healing. */
export interface LoadComparison {
  readonly before: LoadPeriod;
  readonly after: LoadPeriod;
  readonly clients: number;
}

/** The load is judged this long beyond the bound, so that a recovery just in time shows. */
export const stormMarginSeconds = 2;
/** Unmarked periods must be at least this long. */
const periodNsMin = { before: 2 * nsPerSecond, after: 10 * nsPerSecond };
/** A restart may take this many times as long as the set-up before the bound counts. */
const restartFactor = 3;
const entriesMax = 50;

export function retryStormsIn(marks: readonly Entry[], history: HistoryEntries): Finding[] {
  const comparisons =
    stepSpans(marks).length > 0
      ? marks.filter(isMark(loadCompared)).map(comparisonIn)
      : aroundFaults(marks);
  return comparisons.flatMap((comparison) => retryStormOf(comparison, history) ?? []);
}

export const retryStormNotes = (marks: readonly Entry[]): Finding[] =>
  marks.filter(isMark(loadNotCompared)).map((mark) => ({
    type: notTested,
    kind: 'note',
    summary: `retry storms: ${String(fieldOf(mark, 'why'))}`,
    entries: [],
  }));

export function retryStormOf(
  { before, after, clients }: LoadComparison,
  history: HistoryEntries,
): Finding | undefined {
  const opsPerSec = steadyRateIn(history, before, clients);
  if (opsPerSec === undefined) return undefined;
  const collapse = collapseIn(history, after, opsPerSec);
  if (collapse === undefined) return undefined;
  const { servedPerSecond, failures } = collapse;
  const { fromNs, toNs } = after;
  const seconds = Math.round((toNs - fromNs) / nsPerSecond);
  const errors = countErrors(failures);
  return {
    type: 'retry-storm',
    ...gradeOf({ harm: 'stall' }),
    summary:
      `${rounded(opsPerSec)} operations a second were served before a fault, but ${rounded(servedPerSecond)} in the ${seconds} s after healing, as in a retry storm; ` +
      `${failures.length} failed${mostOften(errors)}`,
    entries: failures.slice(0, entriesMax).map(({ index }) => index),
    details: { fromNs, toNs, opsPerSec, servedPerSecond, errors },
  };
}

/** Pairs each calm period that outlasts the bound with the calm period before its faults. */
function aroundFaults(marks: readonly Entry[]): LoadComparison[] {
  const load = marks.find(isMark('load'));
  const heal = marks.find(isMark('heal'));
  const recover = marks.find(isMark('recover')) ?? marks.find(isMark('sweep-recover'));
  if (!load || !heal || !recover) return [];
  const clients = numberInMark(recover, 'threads') ?? 0;
  const boundSeconds = numberInMark(recover, 'boundSeconds') ?? Infinity;
  const boundNs = Math.max(periodNsMin.after, boundSeconds * nsPerSecond);
  const periods = calmPeriods(faultImpactsIn(marks, []), load, heal);
  return periods.slice(1).flatMap((period, index) => {
    const previous = periods[index]!;
    // After an earlier fault, the first half is left for its recovery.
    const steadyNs = Math.min(boundNs, (previous.toNs - previous.fromNs) / (index === 0 ? 1 : 2));
    const startupNs = period.followsRestart ? restartFactor * load.timeNs : 0;
    const deadlineNs = period.fromNs + startupNs + boundNs;
    if (steadyNs < periodNsMin.before || period.toNs < deadlineNs) return [];
    return {
      before: { ...previous, fromNs: previous.toNs - steadyNs },
      after: {
        ...period,
        toNs: Math.min(period.toNs, deadlineNs + stormMarginSeconds * nsPerSecond),
      },
      clients,
    };
  });
}

interface CalmPeriod extends LoadPeriod {
  /** Whether a node may still be starting when the period begins. */
  readonly followsRestart: boolean;
}

/** The parts of the load in which no fault was active, and no node had crashed. */
function calmPeriods(faults: readonly FaultImpact[], load: Entry, heal: Entry): CalmPeriod[] {
  const periods: CalmPeriod[] = [];
  let fromIndex = load.index;
  let fromNs = load.timeNs;
  let followsRestart = false;
  const endAt = (toNs: number): void => {
    if (toNs <= fromNs) return;
    periods.push({ fromIndex, fromNs, toNs, followsRestart });
    followsRestart = false;
  };
  for (const fault of faults.filter(({ index }) => index < heal.index)) {
    endAt(fault.fromNs);
    fromIndex = fault.index;
    fromNs = Math.max(fromNs, fault.toNs);
    followsRestart ||= !nemesisTraitsOf(fault.source?.family ?? 'exit').restartsNoNode;
  }
  endAt(heal.timeNs);
  return periods;
}

/** A damaged mark gives empty periods. */
function comparisonIn(mark: Entry): LoadComparison {
  const periodOf = (name: string): LoadPeriod => {
    const numberOf = (field: string): number =>
      Math.max(0, Number(fields(fieldOf(mark, name))[field]) || 0);
    return {
      fromIndex: Math.floor(numberOf('fromIndex')),
      fromNs: numberOf('fromNs'),
      toNs: numberOf('toNs'),
    };
  };
  return {
    before: periodOf('before'),
    after: periodOf('after'),
    clients: numberInMark(mark, 'clients') ?? 0,
  };
}

const rounded = (rate: number): number => Number(rate.toPrecision(2));

const isMark =
  (name: string) =>
  ({ process, f }: Entry): boolean =>
    process === phaseProcess && f === name;
