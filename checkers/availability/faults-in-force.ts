/**
 * Whether a fault was in force while a client waited for an answer. Only a fault whose start is
 * `ok` is known to have been in force, from there to the beginning of its healing. A fault that
 * strikes one node after the other says in its evidence that it was in force during its start, too.
 * A fault that hit nothing does not count.
 */
import { evidenceOf } from '../../src/core/faults/evidence.ts';
import { type Fault, faultTimeline } from '../../src/core/faults/timeline.ts';
import { type Entry, isNemesis, phaseProcess } from '../../src/core/history/entry.ts';
import { missedFaults } from '../../src/core/faults/fault-effect.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import { present } from '../../src/core/data/present.ts';
import { type IdleNemesis, idleNemeses } from './idle-nemeses.ts';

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
  const faults = faultTimeline(marks);
  const heals = marks.filter(({ process, f }) => process === phaseProcess && f === 'heal');
  const effective = faults.filter(({ miss }) => miss === undefined);
  const spans = spansOf(effective, heals);
  const asked = askedFor(marks);
  const skippedWhy = starts.map(({ type, value }) =>
    type === 'fail' ? evidenceOf(value).why : undefined,
  );
  return {
    ...present({ skippedWhy: skippedWhy.find((why) => why !== undefined) }),
    nemeses: asked.nemeses,
    planned: faults.length,
    installed: spansOf(faults, heals).length,
    effective: spans.length,
    met: spans.length - unmet(spans, operations).length,
    idle: idleNemeses(starts, missedFaults(marks)),
    leaderMissed: asked.leaderAskedBy.flatMap((nemesis) => leaderMissedBy(nemesis, faults)),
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

function leaderMissedBy(nemesis: string, faults: readonly Fault[]): LeaderMissed[] {
  const own = faults.filter(({ family }) => family === nemesis);
  if (own.some((each) => each.outcome === 'installed' && each.evidence.hitsLeader)) return [];
  const leaderUnknown = own.filter(({ evidence }) => evidence.hitsLeader === false).length;
  return [{ nemesis, leaderUnknown }];
}

/** The indexes of the first and last entry. */
interface Span {
  readonly from: number;
  readonly to: number;
}

const wasOpenIn = ({ from, to }: Span, { invokeIndex, completeIndex }: Operation): boolean =>
  invokeIndex < to && (completeIndex ?? Number.POSITIVE_INFINITY) > from;

/** Faults of one nemesis that end together count as one. */
function spansOf(faults: readonly Fault[], heals: readonly Entry[]): Span[] {
  const ends = new Map<string, number>();
  return faults.flatMap(({ family, evidence, start: { invoke, completion }, stop }) => {
    if (completion?.type !== 'ok') return [];
    const heal = heals.find(({ index }) => index > completion.index);
    const to = Math.min(stop?.invoke.index ?? Infinity, heal?.index ?? Infinity);
    if (ends.get(family) === to) return [];
    ends.set(family, to);
    return { from: (evidence.duringStart === true ? invoke : completion).index, to };
  });
}
