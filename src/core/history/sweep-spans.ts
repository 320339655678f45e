/**
 * Splits the history of a sweep into one span for each step. A sweep is a run that tries one fault
 * per step. Its steps are delimited by marks: entries that are not a client's operation.
 */
import { fields } from '../data/fields.ts';
import {
  type StepAudit,
  type StepStates,
  sweepDepths,
  type SweepMarks,
  type SweepStep,
  type TriedCounts,
} from '../model/sweep.ts';
import { type Entry, phaseProcess } from './entry.ts';

export interface StepSpan extends SweepStep {
  /** Indexes of the history; `to` is exclusive. */
  readonly from: number;
  readonly to: number;
  readonly fromNs: number;
  readonly toNs: number;
  /** The entries of phases and nemeses in this span. */
  readonly marks: readonly Entry[];
  /** The value of its `sweep-step-ended` mark; undefined if the step was cut off. */
  readonly ended: Partial<SweepMarks['sweep-step-ended']> | undefined;
}

/** Empty unless the run is a sweep. The first step is the calm one, without a fault. */
export function stepSpans(marks: readonly Entry[]): StepSpan[] {
  const starts = marks.filter(isMark('sweep-step'));
  return starts.map(({ index: from, timeNs: fromNs, value }, stepIndex) => {
    const next = starts[stepIndex + 1];
    const stepMarks = marks.filter(
      ({ index }) => index >= from && index < (next?.index ?? Infinity),
    );
    const [ended] = sweepMarks(stepMarks, 'sweep-step-ended');
    // A span ends where the next one begins. The last one normally lasts to the end of the history,
    // so it is blamed for what the final checks find. It ends at the heal phase instead if its step
    // passed (it recovered and was inspected) and an earlier step had a fault too, because then any
    // step may have caused what shows only later.
    const endsAtHealing =
      stepIndex > 1 && ended?.isInspected === true && ended.recoverySeconds !== undefined;
    const end = next ?? (endsAtHealing ? stepMarks.find(isMark('heal')) : undefined);
    const to = end?.index ?? Infinity;
    const toNs = end?.timeNs ?? Infinity;
    return Object.assign(stepIn(value), { from, to, fromNs, toNs, marks: stepMarks, ended });
  });
}

export const spanAt = (spans: readonly StepSpan[], index: number): StepSpan | undefined =>
  spans.find(({ from, to }) => from <= index && index < to);

/** A damaged history may have any value in a mark, so fields may be missing. */
export const sweepMarks = <Name extends keyof SweepMarks>(
  marks: readonly Entry[],
  name: Name,
): (Partial<SweepMarks[Name]> & Pick<Entry, 'index' | 'timeNs'>)[] =>
  marks
    .filter(isMark(name))
    .map(({ index, timeNs, value }) =>
      Object.assign({}, value as Partial<SweepMarks[Name]>, { index, timeNs }),
    );

export function stepIn(value: unknown): SweepStep {
  const { id, fault, target, group, isScenario, isCustom } = fields(value);
  const step = {
    id: String(id),
    fault: String(fault),
    target: String(target),
    ...(isCustom === true && { isCustom }),
  };
  return typeof group === 'string'
    ? { ...step, group, ...(isScenario === true && { isScenario }) }
    : step;
}

/** The step's audit, if it had one. Fields of another type count as empty. */
export function auditIn({ ended }: StepSpan): StepAudit | undefined {
  if (ended?.audit === undefined) return undefined;
  const { keys, writtenKeys, nodes, failedReads, unreadKeys, unreadNodes, promoted } = fields(
    ended.audit,
  );
  return {
    keys: countIn(keys),
    writtenKeys: countIn(writtenKeys),
    nodes: namesIn(nodes),
    failedReads: countIn(failedReads),
    unreadKeys: countIn(unreadKeys),
    unreadNodes: namesIn(unreadNodes),
    ...(typeof promoted === 'string' && { promoted }),
  };
}

/** The crash states of the step, if it had any. */
export function statesIn({ ended }: Pick<StepSpan, 'ended'>): StepStates | undefined {
  const { tried, equal, left } = fields(ended?.states);
  const states = { tried: namesIn(tried), equal: namesIn(equal), left: namesIn(left) };
  return Object.values(states).some(({ length }) => length > 0) ? states : undefined;
}

export function slowRecoveryIn({
  ended,
}: StepSpan): SweepMarks['sweep-step-ended']['slowRecovery'] {
  const { seconds, nodes } = fields(ended?.slowRecovery);
  return Number.isFinite(seconds) ? { seconds: Number(seconds), nodes: namesIn(nodes) } : undefined;
}

/** Undefined for a step that was tried once. */
export const attemptsIn = ({ ended }: StepSpan): number | undefined =>
  countIn(ended?.attempts) > 1 ? ended?.attempts : undefined;

/** The earlier step whose fault was still active in this one. */
export function afterIn({ marks }: StepSpan): string | undefined {
  const after: unknown = sweepMarks(marks, 'sweep-step')[0]?.after;
  return typeof after === 'string' ? after : undefined;
}

/** The sum of the `sweep-points` marks; undefined if the sweep saw no point. */
export function pointCountsIn(marks: readonly Entry[]): SweepMarks['sweep-points'] | undefined {
  const all = sweepMarks(marks, 'sweep-points');
  const points = sumOf(all.map((mark) => mark.points));
  const depth = sweepDepths.find((each) => each === all[0]?.depth);
  if (depth === undefined || points.tried + points.equal + points.left === 0) return undefined;
  return { depth, points, states: sumOf(all.map((mark) => mark.states)) };
}

function sumOf(counts: readonly unknown[]): TriedCounts {
  const total = (name: keyof TriedCounts): number =>
    counts.reduce<number>((sum, each) => sum + countIn(fields(each)[name]), 0);
  return { tried: total('tried'), equal: total('equal'), left: total('left') };
}

const countIn = (value: unknown): number =>
  Number.isSafeInteger(value) ? Math.max(0, Number(value)) : 0;

const namesIn = (value: unknown): string[] => (Array.isArray(value) ? value.map(String) : []);

/** The marks of the step without those of its audit, which may inject faults of its own. */
export function marksBeforeAudit({ marks }: StepSpan): readonly Entry[] {
  const end = marks.findIndex(isMark('sweep-audit'));
  return end < 0 ? marks : marks.slice(0, end);
}

const isMark =
  (name: string) =>
  ({ process, f }: Entry): boolean =>
    process === phaseProcess && f === name;
