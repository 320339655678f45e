/**
 * Whether a fault was in force while a client waited for an answer. Only a fault whose start is
 * `ok` is known to have been in force, from there to the beginning of its healing. A fault that
 * strikes one node after the other says in its evidence that it was in force during its start, too.
 * A fault that hit nothing does not count.
 */
import { missedFaults } from '../../src/core/faults/fault-effect.ts';
import {
  type Entry,
  isNemesis,
  nemesisProcess,
  phaseProcess,
  type ProcessId,
} from '../../src/core/history/entry.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import { present } from '../../src/core/data/present.ts';
import { type IdleNemesis, idleNemeses, whySkipped } from './idle-nemeses.ts';

export interface FaultsInForce {
  /** The families that the run was made with. */
  readonly nemeses: readonly string[];
  /** Starts that were requested from a nemesis. */
  readonly planned: number;
  readonly installed: number;
  /** Why the first one that could not be installed was not. */
  readonly skippedWhy?: string;
  /** Of the installed ones, those that hit something. */
  readonly effective: number;
  /** Of those, the ones during which a client's operation was open. */
  readonly met: number;
  readonly idle: readonly IdleNemesis[];
  /** Nemeses whose options target the leader, and whose faults are not known to have hit it. */
  readonly leaderMissed: readonly LeaderMissed[];
}

export interface LeaderMissed {
  readonly nemesis: string;
  /** Faults that targeted the leader while the leader was unknown. */
  readonly leaderUnknown: number;
}

/** `marks` are the entries of nemeses and phases. */
export function faultsInForce(
  marks: readonly Entry[],
  operations: Iterable<Operation>,
): FaultsInForce {
  const starts = marks.filter(({ process, f }) => isNemesis(process) && f === 'start');
  const missed = missedFaults(marks);
  const spans = spansOf(marks.filter(({ index }) => !missed.has(index)));
  const asked = askedFor(marks);
  const skippedWhy = starts.map(({ type, value }) =>
    type === 'fail' ? whySkipped(value) : undefined,
  );
  return {
    ...present({ skippedWhy: skippedWhy.find((why) => why !== undefined) }),
    nemeses: asked.nemeses,
    planned: starts.filter(({ type }) => type === 'invoke').length,
    installed: spansOf(marks).length,
    effective: spans.length,
    met: spans.length - unmet(spans, operations).length,
    idle: idleNemeses(starts, missed),
    leaderMissed: asked.leaderAskedBy.flatMap((nemesis) => leaderMissedBy(nemesis, starts)),
  };
}

function unmet(spans: readonly Span[], operations: Iterable<Operation>): readonly Span[] {
  let left = spans;
  for (const operation of operations) {
    if (left.length === 0) break;
    if (left.some((span) => wasOpenIn(span, operation)))
      left = left.filter((span) => !wasOpenIn(span, operation));
  }
  return left;
}

/** From the mark of the load, which only histories of dsp have. */
function askedFor(entries: readonly Entry[]) {
  const load = entries.find(({ process, f }) => process === phaseProcess && f === 'load');
  const value = (load?.value ?? {}) as Readonly<Record<string, unknown>>;
  const names = (field: string): readonly string[] => {
    const found = value[field];
    return Array.isArray(found) ? found.map(String) : [];
  };
  return { nemeses: names('nemeses'), leaderAskedBy: names('leaderAskedBy') };
}

function leaderMissedBy(nemesis: string, starts: readonly Entry[]): LeaderMissed[] {
  const meant = starts
    .filter(({ process }) => process === nemesisProcess(nemesis))
    .map(({ type, value }) => ({ type, hitsLeader: hitsLeader(value) }));
  if (meant.some(({ type, hitsLeader }) => type === 'ok' && hitsLeader === true)) return [];
  const leaderUnknown = meant.filter(({ hitsLeader }) => hitsLeader === false).length;
  return [{ nemesis, leaderUnknown }];
}

/** Part of the evidence of a fault that targets the leader. */
const hitsLeader = (value: unknown): unknown =>
  (value as { evidence?: { hitsLeader?: unknown } } | null)?.evidence?.hitsLeader;

/** The indexes of the first and last entry. */
interface Span {
  readonly from: number;
  readonly to: number;
}

const wasOpenIn = ({ from, to }: Span, { invokeIndex, completeIndex }: Operation): boolean =>
  invokeIndex < to && (completeIndex ?? Number.POSITIVE_INFINITY) > from;

const wasInForceDuringStart = (value: unknown): boolean =>
  (value as { evidence?: { duringStart?: unknown } } | null)?.evidence?.duringStart === true;

function spansOf(entries: readonly Entry[]): Span[] {
  const spans: Span[] = [];
  const open = new Map<ProcessId, number>();
  const invoked = new Map<ProcessId, number>();
  const close = (process: ProcessId, to: number) => {
    const from = open.get(process);
    if (from !== undefined) spans.push({ from, to });
    open.delete(process);
  };
  for (const { index, process, type, f, value } of entries) {
    if (isNemesis(process)) {
      if (f === 'start' && type === 'invoke') invoked.set(process, index);
      if (f === 'stop' && type === 'invoke') close(process, index);
      if (f === 'start' && type === 'ok' && !open.has(process))
        open.set(process, wasInForceDuringStart(value) ? (invoked.get(process) ?? index) : index);
    } else if (process === phaseProcess && f === 'heal') {
      for (const family of open.keys()) close(family, index);
    }
  }
  for (const family of open.keys()) close(family, Number.POSITIVE_INFINITY);
  return spans;
}
