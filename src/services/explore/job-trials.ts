/**
 * Plans the trials that act on background work: kills, stalled jobs, and callbacks that come twice
 * or late. The candidates come from the statements of undisturbed executions.
 */
import type { Actor, Intervention, Statement } from '../../core/model/explore.ts';
import { isKeyValue, isServiceCall } from '../../wire/protocols/registry.ts';
import { mayCommit, type PlannedTrial, trialRanks } from './disturbances.ts';
import {
  canConflict,
  type DatabaseSchema,
  type Footprint,
  footprintOf,
  isComparedWrite,
  statementAccess,
} from './footprint.ts';
import { isTrailing, slowStatementsOf } from './trailing.ts';

const isWrite = (statement: Statement): boolean => {
  const { kind, isOpaque = false } = statementAccess(statement);
  return kind === 'write' || isOpaque;
};

const isOutsideCall = (statement: Statement): boolean =>
  isServiceCall(statement.protocol) && isWrite(statement);

const isDurable = (statement: Statement): boolean =>
  mayCommit(statement) && !statement.isError && !statement.isCallback;

const trialOf = (disturbance: Intervention, rank: number): PlannedTrial => ({ disturbance, rank });

/** `killable` lists the nodes that dsp may kill. */
export const interventionsOf = (
  statements: readonly Statement[],
  killable: readonly string[],
  schema: DatabaseSchema,
): PlannedTrial[] => [
  ...callbackTrialsOf(statements),
  ...stallsOf(statements),
  ...killsOf(statements, killable, schema),
];

/** A kill costs a restart, so it is planned only between two effects that are committed apart. */
function killsOf(
  statements: readonly Statement[],
  killable: readonly string[],
  schema: DatabaseSchema,
): PlannedTrial[] {
  const isEffect = (each: Statement) => !isKeyValue(each.protocol) && isComparedWrite(each, schema);
  const hasWork = statements.some((each) => isTrailing(each) && isEffect(each));
  const hasPoll = statements.some(({ isPoll }) => isPoll);
  const durable = statements.filter(isDurable);
  const after = durable.filter((statement, index) => {
    const next = durable[index + 1];
    // A job that no poll has fetched may be acknowledged later, by a response or to a broker.
    if (next === undefined) return hasWork && statement.actor === undefined && !hasPoll;
    if (hasWork) return true;
    const [from, to] = [durable[index - 1], statement].map((each) => statements.indexOf(each!) + 1);
    if (statements.slice(from, to).some(isEffect) && statements.slice(to).some(isEffect))
      return true;
    const isOfCache = isKeyValue(statement.protocol) || isKeyValue(next.protocol);
    return !isOfCache && (isOutsideCall(statement) || isOutsideCall(next));
  });
  // Until its first write, work that no poll has fetched may exist only in memory.
  const unpolled = statements.filter(
    (each) => isTrailing(each) && (each.isPoll || isEffect(each)) && !each.isCallback,
  );
  const before = Array.from(
    Map.groupBy(unpolled, ({ from }) => from).values(),
    ([first]) => first!,
  );
  const canKill = ({ from }: Statement): boolean => killable.includes(from);
  return [
    ...after
      .filter(canKill)
      .map(({ id }) => trialOf({ kind: 'kill', statement: id }, trialRanks.likely)),
    ...before
      .filter((each) => canKill(each) && !each.isPoll)
      .map(({ id }) => trialOf({ kind: 'kill', statement: id, isBefore: true }, trialRanks.likely)),
  ];
}

/**
 * The statements after which a job can be stalled: it has seen or done something, and has a write
 * ahead. A write to Redis is atomic, and its connection may also renew the job's lease.
 */
function stallPointsOf(work: readonly Statement[]): Statement[] {
  return work.filter((statement, index) => {
    const { kind } = statementAccess(statement);
    if (statement.isCallback || (isKeyValue(statement.protocol) && kind !== 'read')) return false;
    const hasWriteAhead = work
      .slice(index + 1)
      .some((later) => later.from === statement.from && isWrite(later));
    return hasWriteAhead && kind !== 'begin' && kind !== 'session';
  });
}

const stallRankOf = (statement: Statement): number =>
  statement.isPoll || !isWrite(statement) ? trialRanks.likeliest : trialRanks.likely;

/** Another worker can take the same job only if it polls. */
function stallsOf(statements: readonly Statement[]): PlannedTrial[] {
  const pollers = new Set(statements.filter(({ isPoll }) => isPoll).map(({ from }) => from));
  const jobs = statements.filter(({ actor, from }) => actor === undefined && pollers.has(from));
  return stallPointsOf(jobs).map((each) =>
    trialOf({ kind: 'stall', statement: each.id }, stallRankOf(each)),
  );
}

/**
 * The callbacks of outside systems. A node with a database is part of the service, and need not
 * repeat or reorder its calls.
 */
function callbackTrialsOf(statements: readonly Statement[]): PlannedTrial[] {
  const insiders = new Set(
    statements.filter(({ protocol }) => !isServiceCall(protocol)).map(({ from }) => from),
  );
  const callbacks = statements.filter(({ isCallback, from }) => isCallback && !insiders.has(from));
  return callbacks.flatMap((callback, index) => {
    const next = callbacks[index + 1];
    const handling = statements
      .slice(statements.indexOf(callback), next && statements.indexOf(next))
      .filter(({ from }) => from === callback.to);
    const trials = stallPointsOf(handling).map((each) =>
      trialOf({ kind: 'stall', statement: each.id, redelivers: true }, stallRankOf(each)),
    );
    const kinds = next ? (['reorder', 'duplicate'] as const) : (['duplicate'] as const);
    const late = kinds.map((kind) =>
      trialOf({ kind, statement: callback.id }, trialRanks.likeliest),
    );
    return late.concat(trials);
  });
}

/** Races the slow work of the request `first` against the other request, with this footprint. */
export function jobRacesOf(
  first: Actor,
  statements: readonly Statement[],
  other: Footprint,
  schema: DatabaseSchema,
): PlannedTrial[] {
  const work = slowStatementsOf(statements);
  const isShared = (statement: Statement): boolean =>
    canConflict(footprintOf({ statements: [statement], rows: [] }, schema), other);
  return stallPointsOf(work)
    .filter(isShared)
    .map(({ id }) => ({
      disturbance: { kind: 'race', first, switches: [id], stallsJob: true },
      rank: trialRanks.likely,
    }));
}
