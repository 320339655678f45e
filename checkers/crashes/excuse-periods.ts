/** Reads from a history at which node and when each cause in the table of excuses was present. */
import { fields } from '../../src/core/data/fields.ts';
import { evidenceOf, type FaultEvidence } from '../../src/core/faults/evidence.ts';
import { type ExcusingCause, graceSecondsOf } from '../../src/core/faults/excuses.ts';
import { nemesisTraitsOf } from '../../src/core/faults/nemesis-traits.ts';
import { type Fault, faultTimeline } from '../../src/core/faults/timeline.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { spanAt, type StepSpan, stepSpans } from '../../src/core/history/sweep-spans.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { nodeExited, startFailed } from '../exit-marks.ts';

export interface Period {
  readonly fromNs: number;
  readonly toNs: number;
}

export interface ExcusePeriod extends Period {
  readonly cause: ExcusingCause;
}

/** A runtime's report comes shortly before the exit, unless it dumps a large core. */
export const reportToExitNsMax = 30 * nsPerSecond;
const failedStartNsMax = 5 * nsPerSecond;

/** Returns the periods of a node. */
export function excusePeriods(marks: readonly Entry[]): (node: string) => ExcusePeriod[] {
  const faults = faultTimeline(marks).filter(({ outcome }) => outcome !== 'skipped');
  const steps = stepSpans(marks);
  const phases = marks.filter(({ process }) => process === phaseProcess);
  const timeOf = (phase: string) => phases.find(({ f }) => f === phase)?.timeNs;
  const endsOf = (node: string): number[] => [
    ...faults.flatMap(({ evidence, start }) =>
      isDeadIn(evidence, node) ? (start.completion?.timeNs ?? []) : [],
    ),
    ...phases
      .filter(({ f, value }) => f === nodeExited && fields(value)['node'] === node)
      .map(({ timeNs }) => timeNs),
  ];
  return (node) => {
    const endsNs = endsOf(node);
    return [
      ...faults.flatMap((fault) => periodOfFault(fault, node, steps, endsNs)),
      ...faults.flatMap((fault) => restart(fault, node)),
      ...phases
        .filter(({ f, value }) => f === startFailed && fields(value)['node'] === node)
        .map(({ timeNs }) => period('failed-start', timeNs - failedStartNsMax, timeNs)),
      period('absent-peer', -Infinity, timeOf('load') ?? -Infinity),
      period('absent-peer', timeOf('done') ?? Infinity, Infinity),
    ];
  };
}

const period = (cause: ExcusingCause, fromNs: number, toNs: number): ExcusePeriod => ({
  cause,
  fromNs,
  toNs,
});

/** `endsNs` are the times at which a process of the node ended. The next one gets no grace. */
function periodOfFault(
  fault: Fault,
  node: string,
  steps: readonly StepSpan[],
  endsNs: readonly number[],
): ExcusePeriod[] {
  const { excuse } = nemesisTraitsOf(fault.family);
  if (excuse === undefined || !hits(fault, node)) return [];
  const healedNs = excuse === 'damage' ? repairedNs(fault, steps) : fault.healedNs;
  const graceEndNs = healedNs + graceSecondsOf(excuse) * nsPerSecond;
  const toNs = Math.min(graceEndNs, ...endsNs.filter((endNs) => endNs >= healedNs));
  return [period(excuse, fault.start.invoke.timeNs, toNs)];
}

/** A fault that has not reported its nodes, as in an interrupted run, may have hit any. */
function hits({ evidence: { reachedBy, after }, outcome }: Fault, node: string): boolean {
  const nodes = reachedBy ?? (after && Object.keys(after));
  return nodes?.includes(node) ?? outcome === 'indeterminate';
}

/** A sweep's repair of a kind of file may need further restarts, until the end of its step. */
function repairedNs({ start: { invoke }, healedNs }: Fault, steps: readonly StepSpan[]): number {
  const { lasting, truncates, ofKind } = fields(invoke.value);
  if (lasting === true || truncates === true) return Infinity;
  const step = ofKind === undefined ? undefined : spanAt(steps, invoke.index);
  return Math.max(healedNs, step?.toNs ?? healedNs);
}

/** The moment in which a fault kills the node with others, and a healing that leaves it dead. */
function restart({ evidence, start, stop }: Fault, node: string): ExcusePeriod[] {
  const during = (cause: ExcusingCause, { invoke, completion }: Fault['start']): ExcusePeriod =>
    period(cause, invoke.timeNs, completion?.timeNs ?? Infinity);
  const staysDead = stop !== undefined && isDeadIn(evidenceOf(stop.completion?.value), node);
  return [
    ...(isDeadIn(evidence, node) ? [during('absent-peer', start)] : []),
    ...(staysDead ? [during('failed-start', stop)] : []),
  ];
}

/** The reading of a disk has the node's state in a field. */
const isDeadIn = ({ after }: FaultEvidence, node: string): boolean =>
  (fields(after?.[node])['state'] ?? after?.[node]) === 'dead';
