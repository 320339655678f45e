/** Checks the response times and the failure rate of the load before its first fault. */
import type { CalmLoad } from '../../src/core/model/calm.ts';
import { fields } from '../../src/core/data/fields.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { type Entry, isClient, isNemesis, phaseProcess } from '../../src/core/history/entry.ts';
import { entryPairsOf } from '../../src/core/history/operation.ts';
import { grouped } from '../../src/core/text/numbers.ts';
import { nsPerMs } from '../../src/core/time.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { isServedRequest } from '../availability/error-classes.ts';
import { mostOften } from '../availability/counts.ts';

export const harshConditions =
  'responses and failures are checked only with --option sim.conditions=calm';

/** For each bound that the system states, returns a summary if it held, or else a finding. */
export function beforeFaults(
  marks: readonly Entry[],
  history: HistoryEntries,
): (string | Finding)[] {
  const load = marks.find(({ process, f }) => process === phaseProcess && f === 'load');
  const { responseMsMax, failureShareMax, isHarsh }: CalmLoad = fields(fields(load?.value)['calm']);
  if (load === undefined || (responseMsMax ?? failureShareMax) === undefined) return [];
  // The bounds do not apply if the simulator made the network or the disks slow or unreliable.
  if (isHarsh) return [harshConditions];
  const end = marks.find(
    ({ process, f, index }) =>
      index > load.index && (isNemesis(process) || f === 'heal' || f === 'node-exited'),
  );
  if (end === undefined) return [];
  const stats = tally(eachEntry(history, load.index + 1, end.index), end.timeNs);
  const span = { fromNs: load.timeNs, toNs: end.timeNs };
  return [
    ...(typeof responseMsMax === 'number' ? [checkResponseTime(stats, responseMsMax)] : []),
    ...(typeof failureShareMax === 'number'
      ? [checkFailureRate(stats, failureShareMax, span)]
      : []),
  ];
}

interface LoadStats {
  slowest?: { readonly invoke: Entry; readonly tookNs: number };
  completed: number;
  failed: number;
  /** The history indexes of the first `listedMax` operations that failed. */
  readonly firstFailed: number[];
  readonly errors: Record<string, number>;
}

const listedMax = 20;

/** An operation that is still open at `endNs` counts with its duration so far. */
function tally(entries: Iterable<Entry>, endNs: number): LoadStats {
  const errors = Object.create(null) as LoadStats['errors'];
  const stats: LoadStats = { completed: 0, failed: 0, firstFailed: [], errors };
  for (const [invoke, completion] of entryPairsOf(entries, ({ process }) => isClient(process))) {
    const tookNs = (completion?.timeNs ?? endNs) - invoke.timeNs;
    if (tookNs > (stats.slowest?.tookNs ?? -1)) stats.slowest = { invoke, tookNs };
    if (completion === undefined) continue;
    stats.completed += 1;
    if (isServedRequest(completion)) continue;
    stats.failed += 1;
    if (stats.failed <= listedMax) stats.firstFailed.push(invoke.index);
    const { error = completion.type } = completion;
    // A sample of the errors is enough to name the most frequent one.
    if (stats.failed <= listedMax ** 2) errors[error] = (errors[error] ?? 0) + 1;
  }
  return stats;
}

function checkResponseTime({ slowest }: LoadStats, msMax: number): string | Finding {
  const tookMs = Math.ceil((slowest?.tookNs ?? 0) / nsPerMs);
  if (slowest === undefined || tookMs <= msMax)
    return `without faults the longest response took ${grouped(tookMs)} ms`;
  const { f, process, index, timeNs } = slowest.invoke;
  return {
    type: 'slow-response',
    kind: 'liveness',
    summary: `without any fault, client ${process}'s ${f} took ${grouped(tookMs)} ms or more; the bound is ${grouped(msMax)} ms`,
    entries: [index],
    details: { fromNs: timeNs, toNs: timeNs + slowest.tookNs },
  };
}

/** The bound is a probability, so a short run may exceed it by up to four standard deviations. */
function checkFailureRate(stats: LoadStats, shareMax: number, span: object): string | Finding {
  const { completed, failed, firstFailed, errors } = stats;
  const expected = completed * shareMax;
  const byChance = shareMax === 0 ? 0 : 4 * Math.sqrt(expected * (1 - shareMax)) + 2;
  const counted = `${grouped(failed)} of ${grouped(completed)} operations failed`;
  if (failed <= expected + byChance) return `without faults ${counted}`;
  return {
    type: 'too-many-failures',
    kind: 'liveness',
    summary: `without any fault, ${counted}${mostOften(errors)}; the bound is ${Number((shareMax * 100).toPrecision(6))} %`,
    entries: firstFailed,
    details: span,
  };
}
