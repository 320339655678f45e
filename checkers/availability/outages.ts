/**
 * The monitor of progress: whenever the faults leave a system bound to serve (`owed-service.ts`),
 * it must do so in time. It reads only the history, so it is the same for every mode and step.
 *
 * An outage counts only while clients keep trying at every node that could serve, because a script
 * may hold the load or direct it at one node. Writes are also judged by themselves, since a node
 * without a leader may go on serving reads.
 */
import { gradeOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { type Entry, isClient, phaseProcess } from '../../src/core/history/entry.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { entryPairsOf } from '../../src/core/history/operation.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { countErrors, mostOften } from './counts.ts';
import { isResponse } from './error-classes.ts';
import { isRead, operationKindOf } from './kinds.ts';
import { type OwedService, ServiceDuty } from './owed-service.ts';
import type { ProgressLimits } from './progress-limits.ts';

export const lastingOutage = 'lasting-outage';

export interface Span {
  readonly fromNs: number;
  readonly toNs: number;
}

export interface Outage extends Span {
  /** The period without a response, of which the outage is a part. It may have no end. */
  readonly silence: Span;
  readonly owed: OwedService;
  readonly noun: 'operation' | 'write';
  readonly tries: readonly Try[];
}

interface Try {
  readonly invoke: Entry;
  readonly completion: Entry | undefined;
}

export const isWrite = (entry: Entry): boolean => !isRead(operationKindOf(entry));

/** Returns at most one outage for each period without a response. */
export function outagesIn(
  marks: readonly Entry[],
  history: HistoryEntries,
  nodes: readonly string[],
  limits: ProgressLimits,
): Outage[] {
  const [load, heal] = ['load', 'heal'].map((name) =>
    marks.find(({ process, f }) => process === phaseProcess && f === name),
  );
  if (load === undefined) return [];
  const { all, ofWrites } = longSilencesIn(history, load, heal, limits);
  if (all.length + ofWrites.length === 0) return [];
  const duty = new ServiceDuty(marks, nodes, limits);
  const judge = (silence: Silence, noun: Outage['noun']): Outage[] => {
    const entries = eachEntry(history, silence.fromIndex, silence.toIndex).toArray();
    const outage = outageIn(entries, silence, noun, duty, limits);
    return outage === undefined ? [] : [outage];
  };
  const total = all.flatMap((silence) => judge(silence, 'operation'));
  const partial = ofWrites
    .filter((silence) => !total.some((outage) => overlap(outage, silence)))
    .flatMap((silence) => judge(silence, 'write'));
  return [...total, ...partial].toSorted((a, b) => a.fromNs - b.fromNs);
}

export const overlap = (a: Span, b: Span): boolean => a.fromNs <= b.toNs && b.fromNs <= a.toNs;

/** The first outage in `silence`, whose `entries` contain no response to a `noun`. */
export function outageIn(
  entries: readonly Entry[],
  silence: Span,
  noun: Outage['noun'],
  duty: ServiceDuty,
  { timeoutSeconds }: ProgressLimits,
): Outage | undefined {
  const tries = entryPairsOf(entries)
    .filter(([invoke]) => isClient(invoke.process) && (noun === 'operation' || isWrite(invoke)))
    .map(([invoke, completion]) => ({ invoke, completion }))
    .toArray()
    .toSorted((a, b) => a.invoke.index - b.invoke.index);
  const observed = { fromNs: silence.fromNs, toNs: entries.at(-1)?.timeNs ?? silence.fromNs };
  const changes = duty.changesNs.map((timeNs) => ({ fromNs: timeNs, toNs: timeNs }));
  for (const period of without(observed, changes)) {
    const owed = secondsOf(period) > timeoutSeconds ? duty.at(period.fromNs) : undefined;
    if (owed === undefined || owed.servers.length === 0) continue;
    const pauseNsMax = pauseSecondsMax(owed.limitSeconds, timeoutSeconds) * nsPerSecond;
    const pauses = owed.servers
      .flatMap((node) => without(period, momentsAt(node, tries)))
      .filter(({ fromNs, toNs }) => toNs - fromNs > pauseNsMax);
    const span = without(period, pauses).find(
      (each) => secondsOf(each) > owed.limitSeconds + timeoutSeconds,
    );
    if (span === undefined) continue;
    const within = tries.filter(
      ({ invoke }) => invoke.timeNs >= span.fromNs && invoke.timeNs <= span.toNs,
    );
    return { ...span, silence, owed, noun, tries: within };
  }
  return undefined;
}

/** A longer pause at one node means that clients did not keep trying there. */
const pauseSecondsMax = (limitSeconds: number, timeoutSeconds: number): number =>
  Math.min((limitSeconds + timeoutSeconds) / 2, Math.max(10, 4 * timeoutSeconds));

const momentsAt = (node: string, tries: readonly Try[]): Span[] =>
  tries
    .filter(({ invoke, completion }) => (completion?.node ?? invoke.node) === node)
    .map(({ invoke: { timeNs } }) => ({ fromNs: timeNs, toNs: timeNs }));

/** The parts of `whole` between the gaps. A gap without a length only divides it. */
function without(whole: Span, gaps: readonly Span[]): Span[] {
  const parts: Span[] = [];
  const inner = gaps.filter((gap) => overlap(gap, whole)).toSorted((a, b) => a.fromNs - b.fromNs);
  let { fromNs } = whole;
  for (const gap of inner) {
    if (gap.fromNs > fromNs) parts.push({ fromNs, toNs: gap.fromNs });
    fromNs = Math.max(fromNs, gap.toNs);
  }
  return fromNs < whole.toNs ? [...parts, { fromNs, toNs: whole.toNs }] : parts;
}

const secondsOf = ({ fromNs, toNs }: Span): number => (toNs - fromNs) / nsPerSecond;

interface Silence extends Span {
  readonly fromIndex: number;
  readonly toIndex: number;
}

/** Writes that never got a response are left to the check of enough successes. */
function longSilencesIn(
  history: HistoryEntries,
  load: Entry,
  heal: Entry | undefined,
  { healedSeconds }: ProgressLimits,
): Record<'all' | 'ofWrites', Silence[]> {
  const all: Silence[] = [];
  const ofWrites: Silence[] = [];
  const note = (list: Silence[], since: Entry | undefined, until: Entry, toNs: number): void => {
    if (since === undefined || until.timeNs - since.timeNs <= healedSeconds * nsPerSecond) return;
    list.push({ fromNs: since.timeNs, toNs, fromIndex: since.index, toIndex: until.index + 1 });
  };
  let last = load;
  let response = load;
  let write: Entry | undefined;
  for (last of eachEntry(history, load.index + 1, heal?.index)) {
    if (!isClient(last.process) || !isResponse(last)) continue;
    note(all, response, last, last.timeNs);
    response = last;
    if (!isWrite(last)) continue;
    note(ofWrites, write, last, last.timeNs);
    write = last;
  }
  note(all, response, last, Infinity);
  note(ofWrites, write, last, Infinity);
  return { all, ofWrites };
}

export function findingOfOutage(outage: Outage): Finding {
  const { fromNs, toNs, noun, tries } = outage;
  const { nodes, away, limitSeconds } = outage.owed;
  const faults = [...new Set(outage.owed.faults.map(({ what }) => what))];
  const seconds = secondsOf(outage);
  const situation =
    faults.length === 0
      ? 'no fault was active'
      : `${nodes.join(' ')} were up and connected (under ${faults.join(', ')})`;
  const errors = mostOften(countErrors(tries.flatMap(({ completion }) => completion ?? [])));
  const subject = faults.length === 0 ? 'a system without a fault' : 'a connected majority';
  return {
    type: lastingOutage,
    ...gradeOf({ harm: 'stall' }),
    title: `${subject} served no ${noun}`,
    summary: `no ${noun} succeeded for ${seconds.toFixed(1)} s, though ${situation}${errors}; the limit is ${limitSeconds} s`,
    entries: [tries[0]!, tries.at(-1)!].map(({ invoke }) => invoke.index),
    details: { seconds, fromNs, toNs, boundSeconds: limitSeconds, majority: nodes, away, faults },
  };
}
