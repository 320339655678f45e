/** The possible causes in a history: the steps of a sweep, or single faults. */
import { fields } from '../core/data/fields.ts';
import { crashPointName } from '../core/faults/crash-point.ts';
import { isCrashState } from '../core/faults/crash-state.ts';
import { groupsAmong, targetLabelOf } from '../core/faults/fault-aim.ts';
import { type Fault, faultTimeline } from '../core/faults/timeline.ts';
import type { Entry } from '../core/history/entry.ts';
import type { StepSpan } from '../core/history/sweep-spans.ts';
import { crashPointOf, parseStepId, printStepId } from '../core/model/step-id.ts';
import { hostsInName } from '../core/model/ids.ts';

interface CauseSpan {
  /** Indexes of the history; `to` is exclusive, and may be infinite. */
  readonly from: number;
  readonly to: number;
  readonly seconds: number;
  /** What its evidence names. The numbers in a file's name are replaced by `*`. */
  readonly nodes: readonly string[];
  readonly files: readonly string[];
}

export interface StepCause extends CauseSpan {
  /** As `sweep.only` takes it. A crash at a point has its state: `before-sync:wal@torn`. */
  readonly id: string;
  /** How many faults it injected, with those of its audit [1]. */
  readonly faults?: number;
  /** It did not observe its condition, though its faults may have done harm. */
  readonly hasMissed?: boolean;
}

export interface FaultCause extends CauseSpan {
  readonly fault: Fault;
}

export type PossibleCause = StepCause | FaultCause;

/** `kill:leader`, or `partition halves` for a fault. */
export function describeCause(cause: PossibleCause): string {
  if ('id' in cause) return cause.id;
  const { family, start } = cause.fault;
  const { at } = fields(start.invoke.value);
  const label = `${family} ${targetLabelOf(start.completion?.value)}`.trimEnd();
  return typeof at === 'string' ? `${label} at ${at}` : label;
}

/** The faults that may have taken effect, in the order of their starts. */
export const faultCausesIn = (marks: readonly Entry[]): FaultCause[] =>
  faultTimeline(marks)
    .filter(({ outcome }) => outcome !== 'skipped')
    .map((fault) => ({
      fault,
      from: fault.start.invoke.index,
      to: fault.next?.invoke.index ?? Infinity,
      seconds: secondsBetween(fault.start.invoke, fault.next?.invoke ?? marks.at(-1)!),
      nodes: nodesOf(fault),
      files: filesOf(fault),
    }));

/** The step as a whole. The faults of its audit count, because they touch nodes too. */
export function wholeStepOf({ id, from, to, marks, ended }: StepSpan): StepCause {
  const faults = faultCausesIn(marks);
  const end = marks.find(({ f }) => f === 'sweep-step-ended' || f === 'heal') ?? marks.at(-1)!;
  return {
    id,
    faults: faults.length,
    hasMissed: ended?.missed !== undefined,
    from,
    to,
    seconds: secondsBetween(marks[0]!, end),
    nodes: [...new Set(faults.flatMap(({ nodes }) => nodes))],
    files: [...new Set(faults.flatMap(({ files }) => files))],
  };
}

/** One cause for each state that a step at a crash point has left, and otherwise the whole step. */
export function stepCausesOf(span: StepSpan): StepCause[] {
  const whole = wholeStepOf(span);
  const id = parseStepId(span.id);
  const crash = crashPointOf(id);
  if (id.form !== 'point' || id.state !== undefined || crash === undefined) return [whole];
  const point = crashPointName(crash);
  const crashes = faultCausesIn(span.marks).filter(
    ({ fault: { evidence } }) => evidence['at'] === point && isCrashState(evidence.state ?? ''),
  );
  if (crashes.length === 0) return [whole];
  return crashes.map(({ fault, from, nodes, files }, index) => ({
    id: printStepId({ ...id, state: fault.evidence.state! }),
    from: index === 0 ? span.from : from,
    to: crashes[index + 1]?.from ?? span.to,
    seconds: whole.seconds / crashes.length,
    nodes,
    files,
  }));
}

/** The two sides of a clean cut, the smaller one first. */
export function cutSidesOf({ evidence }: Fault): readonly (readonly string[])[] | undefined {
  const { cut = [] } = evidence;
  const groups = groupsAmong(endsOf(cut), cut);
  return groups?.length === 2 ? groups.toSorted((a, b) => a.length - b.length) : undefined;
}

export const secondsBetween = (first: Entry, last: Entry): number =>
  Math.max(0, last.timeNs - first.timeNs) / 1e9;

function nodesOf(fault: Fault): readonly string[] {
  const { after, diskCalls, shutdowns, cut = [], links = [] } = fault.evidence;
  const named = Object.keys({ ...after, ...diskCalls, ...shutdowns });
  return named.length > 0 ? named : (cutSidesOf(fault)?.[0] ?? endsOf([...cut, ...links]));
}

const endsOf = (links: readonly string[]): string[] =>
  [...new Set(links.flatMap((link) => hostsInName(link)))].filter((end) => end !== 'clients');

function filesOf({ evidence }: Fault): string[] {
  const files = ['struck', 'diskCalls']
    .flatMap((name) => Object.values(fields(evidence[name])))
    .flatMap((damage) => [damage, fields(damage)['changes']].flat())
    .map((change) => fields(change)['file'])
    .filter((file) => typeof file === 'string');
  return [...new Set(files.map((file) => file.replaceAll(/\d[\da-f]*/g, '*')))];
}
