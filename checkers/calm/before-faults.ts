/** Response times and failures of the load up to its first fault, or all of it without any. */
import type { CalmLoad } from '../../src/core/model/calm.ts';
import { fields } from '../../src/core/data/fields.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { type Entry, isClient, isNemesis, phaseProcess } from '../../src/core/history/entry.ts';
import { pairsOf } from '../../src/core/history/operation.ts';
import { grouped } from '../../src/core/text/numbers.ts';
import { nsPerMs } from '../../src/core/time.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { isAnswer } from '../availability/answers.ts';
import { mostOften } from '../availability/counts.ts';

/** For each stated bound, a sentence if it was kept, or else a finding. */
export function beforeFaults(
  marks: readonly Entry[],
  history: HistoryEntries,
): (string | Finding)[] {
  const load = marks.find(({ process, f }) => process === phaseProcess && f === 'load');
  const { responseMsMax, failureShareMax, isHarsh }: CalmLoad = fields(fields(load?.value)['calm']);
  if (load === undefined || (responseMsMax ?? failureShareMax) === undefined) return [];
  if (isHarsh) return ['responses and failures are judged only with --option sim.conditions=calm'];
  const end = marks.find(
    ({ process, f, index }) =>
      index > load.index && (isNemesis(process) || f === 'heal' || f === 'node-exited'),
  );
  if (end === undefined) return [];
  const seen = tally(eachEntry(history, load.index + 1, end.index), end.timeNs);
  const span = { fromNs: load.timeNs, toNs: end.timeNs };
  return [
    ...(typeof responseMsMax === 'number' ? [responses(seen, responseMsMax)] : []),
    ...(typeof failureShareMax === 'number' ? [failures(seen, failureShareMax, span)] : []),
  ];
}

interface Seen {
  slowest?: { readonly invoke: Entry; readonly tookNs: number };
  completed: number;
  failed: number;
  readonly firstFailed: number[];
  readonly errors: Record<string, number>;
}

const listedMax = 20;

/** An operation that is open at the end counts with the time until then. */
function tally(entries: Iterable<Entry>, endNs: number): Seen {
  const errors = Object.create(null) as Seen['errors'];
  const seen: Seen = { completed: 0, failed: 0, firstFailed: [], errors };
  for (const [invoke, completion] of pairsOf(entries, ({ process }) => isClient(process))) {
    const tookNs = (completion?.timeNs ?? endNs) - invoke.timeNs;
    if (tookNs > (seen.slowest?.tookNs ?? -1)) seen.slowest = { invoke, tookNs };
    if (completion === undefined) continue;
    seen.completed += 1;
    // How often a watch falls behind depends on how many events the system is set to keep.
    if (isAnswer(completion) || completion.error === 'revision-compacted') continue;
    if (++seen.failed <= listedMax) seen.firstFailed.push(invoke.index);
    const { error = completion.type } = completion;
    if (seen.failed <= listedMax ** 2) errors[error] = (errors[error] ?? 0) + 1;
  }
  return seen;
}

function responses({ slowest }: Seen, msMax: number): string | Finding {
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

/** The bound is a chance, so a short run may exceed it by up to four standard deviations. */
function failures(seen: Seen, shareMax: number, span: object): string | Finding {
  const { completed, failed, firstFailed, errors } = seen;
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
