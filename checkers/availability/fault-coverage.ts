/**
 * Counts the faults that were active while a client waited for a response.
 *
 * A fault is known to be active only from the `ok` of its start until its healing begins. A fault
 * that hits one node after another is also active during its start, and says so in its evidence. A
 * fault that hit nothing does not count.
 */
import { evidenceOf } from '../../src/core/faults/evidence.ts';
import { type Fault, faultTimeline } from '../../src/core/faults/timeline.ts';
import { type Entry, isNemesis, phaseProcess } from '../../src/core/history/entry.ts';
import { missedFaults } from '../../src/core/faults/fault-effect.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import { present } from '../../src/core/data/present.ts';
import { type IdleNemesis, idleNemeses } from './idle-nemeses.ts';

export interface FaultCoverage {
  /** The fault families that the run was configured with. */
  readonly nemeses: readonly string[];
  /** The number of starts that were requested from a nemesis. */
  readonly planned: number;
  readonly installed: number;
  /** The reason for the first fault that could not be installed. */
  readonly skippedWhy?: string;
  /** The number of installed faults that hit something. */
  readonly effective: number;
  /** The number of effective faults during which a client's operation was open. */
  readonly met: number;
  /** The nemeses (fault injectors) none of whose faults took effect. */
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
export function faultCoverage(
  marks: readonly Entry[],
  operations: Iterable<Operation>,
): FaultCoverage {
  const starts = marks.filter(({ process, f }) => isNemesis(process) && f === 'start');
  const faults = faultTimeline(marks);
  const heals = marks.filter(({ process, f }) => process === phaseProcess && f === 'heal');
  const effective = faults.filter(({ miss }) => miss === undefined);
  const spans = spansOf(effective, heals);
  const requested = requestedNemeses(marks);
  const skippedWhy = starts.map(({ type, value }) =>
    type === 'fail' ? evidenceOf(value).why : undefined,
  );
  return {
    ...present({ skippedWhy: skippedWhy.find((why) => why !== undefined) }),
    nemeses: requested.nemeses,
    planned: faults.length,
    installed: spansOf(faults, heals).length,
    effective: spans.length,
    met: spans.length - spansWithoutOperations(spans, operations).length,
    idle: idleNemeses(starts, missedFaults(marks)),
    leaderMissed: requested.leaderAskedBy.flatMap((nemesis) => leaderMissedBy(nemesis, faults)),
  };
}

function spansWithoutOperations(
  spans: readonly Span[],
  operations: Iterable<Operation>,
): readonly Span[] {
  let left = spans;
  for (const operation of operations) {
    if (left.length === 0) break;
    if (left.some((span) => wasOpenIn(span, operation)))
      left = left.filter((span) => !wasOpenIn(span, operation));
  }
  return left;
}

/** Reads the requested nemeses from the `load` mark, which only dsp's histories have. */
function requestedNemeses(entries: readonly Entry[]) {
  const load = entries.find(({ process, f }) => process === phaseProcess && f === 'load');
  const value = (load?.value ?? {}) as Readonly<Record<string, unknown>>;
  const names = (field: string): readonly string[] => {
    const found = value[field];
    return Array.isArray(found) ? found.map(String) : [];
  };
  return { nemeses: names('nemeses'), leaderAskedBy: names('leaderAskedBy') };
}

function leaderMissedBy(nemesis: string, faults: readonly Fault[]): LeaderMissed[] {
  const ofNemesis = faults.filter(({ family }) => family === nemesis);
  if (ofNemesis.some((each) => each.outcome === 'installed' && each.evidence.hitsLeader)) return [];
  const leaderUnknown = ofNemesis.filter(({ evidence }) => evidence.hitsLeader === false).length;
  return [{ nemesis, leaderUnknown }];
}

/** The period in which a fault was active, as indexes of its first and last history entry. */
interface Span {
  readonly from: number;
  readonly to: number;
}

const wasOpenIn = ({ from, to }: Span, { invokeIndex, completeIndex }: Operation): boolean =>
  invokeIndex < to && (completeIndex ?? Number.POSITIVE_INFINITY) > from;

/**
 * Returns the span of each installed fault. It ends at the fault's own stop or at the next `heal`
 * phase, whichever is first. Faults of one nemesis that end together count as one.
 */
function spansOf(faults: readonly Fault[], heals: readonly Entry[]): Span[] {
  const lastEndByFamily = new Map<string, number>();
  return faults.flatMap(({ family, evidence, start: { invoke, completion }, stop }) => {
    if (completion?.type !== 'ok') return [];
    const heal = heals.find(({ index }) => index > completion.index);
    const to = Math.min(stop?.invoke.index ?? Infinity, heal?.index ?? Infinity);
    if (lastEndByFamily.get(family) === to) return [];
    lastEndByFamily.set(family, to);
    return { from: (evidence.duringStart === true ? invoke : completion).index, to };
  });
}
