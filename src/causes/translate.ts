/**
 * Turns causes into the statements of a scenario. Faults start and heal in their recorded order, so
 * they overlap as they did. The time between two of these moments becomes a wait for what the
 * history shows in it: an election, a snapshot, or writes.
 *
 * A wait must also end on a corrected system. Writes that were accepted without a majority may be
 * the very bug, so a script waits for them only while faults affect a minority.
 */
import { fields } from '../core/data/fields.ts';
import { namesIn } from '../core/faults/fault-aim.ts';
import type { Entry } from '../core/history/entry.ts';
import { eventReached, snapshotTaken } from '../core/model/system-events.ts';
import { type PossibleCause, type FaultCause, faultCausesIn, secondsBetween } from './cause.ts';
import { faultCallOf } from './fault-call.ts';
import { NodeVariables } from './node-variables.ts';
import type { ScriptCall, ScriptStatement } from './script.ts';

export interface RecordedLoad {
  /** The entries of phases and nemeses. */
  readonly marks: readonly Entry[];
  /** The indexes at which each acknowledged write began and ended [none]. */
  readonly writes?: readonly { readonly from: number; readonly to: number }[];
}

interface Moment {
  readonly cause: PossibleCause;
  readonly index: number;
  readonly isStart: boolean;
}

const calmSeconds = 2;
/** Of more steps than this, one often hits nothing, which would end the round before the last. */
const requiredStepsMax = 3;
/** Fewer writes may have been luck, and a longer wait would come near a scenario's timeout. */
const writesMin = 10;
const observedSecondsMax = 10;
const deposingFamilies = new Set(['kill', 'power-loss', 'pause', 'partition']);

/** Without causes, the statements only run the load. */
export function translateCauses(
  causes: readonly PossibleCause[],
  recording: RecordedLoad,
): ScriptStatement[] {
  if (causes.length === 0) return [callOf('load.surge'), callOf('until.elapsed', calmSeconds)];
  const moments = causes.flatMap(momentsOf).toSorted((a, b) => a.index - b.index);
  const variables = new NodeVariables();
  const active = new Set<FaultCause>();
  const statements: ScriptStatement[] = [];
  const add = ({ call, args }: ScriptCall): void => {
    statements.push({ call, args: args.map((arg) => variables.substitute(arg)) });
  };
  for (const [position, { cause, isStart }] of moments.entries()) {
    if ('id' in cause) {
      const mayMiss = cause.hasMissed === true || causes.length > requiredStepsMax;
      const options = mayMiss && cause !== causes.at(-1) ? [{ optional: true }] : [];
      statements.push(callOf('step', cause.id, ...options));
      variables.leader = undefined;
      continue;
    }
    if (isStart) {
      if (active.size === 0) statements.push(...variables.bind(cause.fault));
      add(faultCallOf(cause, active.size > 0));
      active.add(cause);
    } else {
      active.delete(cause);
      add(active.size === 0 ? callOf('cluster.heal') : callOf('cluster.heal', cause.fault.family));
    }
    const next = moments[position + 1];
    if (next === undefined) break;
    const from = (isStart ? cause.fault.start : cause.fault.next)?.completion;
    const to = recording.marks.findLast(({ index }) => index <= next.index);
    if (active.size === 0) add(callOf('until.recovered'));
    else if (from && to)
      for (const wait of waitsBetween(from, to, [...active], variables.leader, recording))
        add(wait);
  }
  return statements;
}

const callOf = (call: ScriptCall['call'], ...args: unknown[]): ScriptCall => ({ call, args });

const momentsOf = (cause: PossibleCause): Moment[] => [
  { cause, index: cause.from, isStart: true },
  ...('id' in cause ? [] : [{ cause, index: cause.to, isStart: false }]),
];

function waitsBetween(
  from: Entry,
  to: Entry,
  active: readonly FaultCause[],
  leader: string | undefined,
  { marks, writes = [] }: RecordedLoad,
): ScriptCall[] {
  const seconds = Number(secondsBetween(from, to).toFixed(1));
  const count = writes.filter((write) => write.from > from.index && write.to < to.index).length;
  if (count < writesMin || seconds > observedSecondsMax || !affectsMinority(active))
    return seconds > 0 ? [callOf('until.elapsed', seconds)] : [];
  const hasSnapshot = marks.some(
    ({ index, f, value }) =>
      index > from.index &&
      index < to.index &&
      f === eventReached &&
      fields(value)['event'] === snapshotTaken,
  );
  const hitsLeader = active.some(
    ({ fault, nodes }) => deposingFamilies.has(fault.family) && nodes.includes(leader ?? ''),
  );
  return [
    ...(hitsLeader && hasElections(marks) ? [callOf('until.newLeader', leader)] : []),
    callOf('until.writes', Number(count.toPrecision(1))),
    ...(hasSnapshot ? [callOf('until.event', snapshotTaken)] : []),
  ];
}

/** Two faults may hit one node in the history, and two in another run, so they are added up. */
function affectsMinority(active: readonly FaultCause[]): boolean {
  const affected = active.flatMap(({ nodes }) => nodes).length;
  return active.every(
    ({ fault, nodes }) =>
      nodes.length > 0 && 2 * affected < namesIn(fields(fault.start.invoke.value)['order']).length,
  );
}

function hasElections(marks: readonly Entry[]): boolean {
  const leaders = faultCausesIn(marks).map(({ fault }) => fault.evidence.leader ?? 'unknown');
  return new Set(leaders.filter((leader) => leader !== 'unknown')).size > 1;
}
