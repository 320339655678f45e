/**
 * Describes the work that a request leaves to workers, timers, callbacks or its own process: which
 * statements belong to it, how long it may be silent, and which part each table plays in it.
 */
import { bareName } from '../../../checkers/explore/names.ts';
import type { Observation, RowChange, Statement, TableRoles } from '../../core/model/explore.ts';
import { isKeyValue, isServiceCall, isSql } from '../../wire/protocols/registry.ts';
import type { Pace, ServiceTimer } from '../../core/seams/statement-scheduler.ts';
import { nsPerMs } from '../../core/time.ts';
import { keyOf } from '../../wire/scheduler/traffic-profile.ts';
import { sqlWordsOf } from '../../wire/access.ts';
import { type DatabaseSchema, footprintOf, isComparedWrite, statementAccess } from './footprint.ts';
import { mayFindWorkOf } from './timers.ts';
import { isTrailing, quietMsByTrailing } from './trailing.ts';

export interface BackgroundWork {
  /** The statements of each undisturbed execution, including the request's own. */
  readonly statements: readonly Statement[];
  /** For each request, its writing calls and mails, and after a 202 its SQL writes too. */
  readonly calls: readonly (readonly Statement[])[];
  /** Present if some of the work is slow, so that a short wait after the response would miss it. */
  readonly pace: Pace | undefined;
  readonly tableRoles: TableRoles;
  /** The timers that use what the request writes, and have found no work in it. */
  readonly idleTimers: readonly ServiceTimer[];
}

/** The silence that the survey waits for, once a request seems to have left work to others. */
export const surveyGapMs = 1500;
/** The same for a request whose work has been found to start even later. */
export const patientGapMs = 3500;
/** Timers and jobs run late on a busy host, so each measured time is stretched. */
const stretch = { gap: 1.5, period: 1.25 };

export const longestPeriodMs = (timers: readonly ServiceTimer[]): number =>
  stretch.period * Math.max(0, ...timers.map(({ periodMs = 0 }) => periodMs));

const isWritingCall = (statement: Statement): boolean =>
  isServiceCall(statement.protocol) && statementAccess(statement).kind === 'write';

/** The silence after which the survey takes a request as done, given what it has caused so far. */
export function surveyQuietMs(
  soFar: Pick<Observation, 'statements' | 'rows'>,
  mayHaveDeferred: boolean,
  timers: readonly ServiceTimer[],
  schema: DatabaseSchema,
): number {
  const footprint = footprintOf(soFar, schema);
  const relevant = timers.filter((timer) => mayFindWorkOf(timer, footprint, schema));
  const leadsToMore = (statement: Statement): boolean =>
    isTrailing(statement) || isWritingCall(statement);
  const isHandedOver = mayHaveDeferred || soFar.statements.some(leadsToMore);
  return (isHandedOver ? surveyGapMs : quietMsByTrailing.slow) + longestPeriodMs(relevant);
}

/**
 * `statements` are those that all `runs` share. If the work is slow, `awaitedGapMs` is the silence
 * that the runs have waited for.
 */
export function describeWork(
  runs: readonly Observation[],
  statements: readonly Statement[],
  awaitedGapMs: number | undefined,
  timers: readonly ServiceTimer[],
  schema: DatabaseSchema,
): BackgroundWork {
  // A timer may have written or found something else during one of the runs.
  const changed = runs.map(({ rows }) => new Set(rows.map(({ table }) => table)));
  const isInEachRun = ({ table }: RowChange): boolean => changed.every((each) => each.has(table));
  const footprint = footprintOf({ statements, rows: runs[0]!.rows.filter(isInEachRun) }, schema);
  const polls = runs
    .flatMap((run) => run.statements)
    .filter((each) => each.isPoll && mayFindWorkOf(each, footprint, schema));
  const fruitful = new Set(polls.map(keyOf));
  const finders = timers.filter(({ key }) => fruitful.has(key));
  const idleTimers = timers.filter(
    (timer) => !finders.includes(timer) && mayFindWorkOf(timer, footprint, schema),
  );
  // After a 202, a write may overtake the response, or come much later on a new connection.
  const isDeferred = runs[0]!.replies[0]?.status === '202';
  const mayBeUnawaited = (statement: Statement): boolean =>
    isWritingCall(statement) ||
    (isDeferred && isSql(statement.protocol) && isComparedWrite(statement, schema));
  return {
    statements,
    calls: [statements.filter((each) => each.actor !== undefined && mayBeUnawaited(each))],
    pace: awaitedGapMs ? paceOf(runs, longestPeriodMs(finders), awaitedGapMs) : undefined,
    tableRoles: tableRolesOf(statements, polls, idleTimers, footprint.writes),
    idleTimers: idleTimers.filter(({ protocol }) => !isKeyValue(protocol)),
  };
}

function paceOf(runs: readonly Observation[], periodMs: number, awaitedGapMs: number): Pace {
  const gapsMs = runs.flatMap(({ statements }) =>
    statements.map((statement, index) => {
      const endsNs = statements.slice(0, index).map(({ endedNs = 0 }) => endedNs);
      if (!isTrailing(statement)) return 0;
      // Without an earlier statement, the delay after the response is unknown.
      if (index === 0) return awaitedGapMs;
      const gapMs = (statement.arrivedNs - Math.max(...endsNs)) / nsPerMs;
      // A longer wait for a poll means that the job was not due at once.
      return statement.isPoll && gapMs <= periodMs ? 0 : gapMs;
    }),
  );
  // Only `explore.settled` can have waited through a longer gap, and it will do so again.
  const longestMs = Math.min(awaitedGapMs, Math.max(...gapsMs));
  const gapMs = Math.max(quietMsByTrailing.slow, stretch.gap * longestMs);
  return { gapMs, quietMs: gapMs + periodMs };
}

type Request = Pick<Statement, 'protocol' | 'text'>;

const tablesIn = (requests: readonly Request[], sides: ('reads' | 'writes')[]): Set<string> =>
  new Set(
    requests
      .filter(({ protocol }) => isSql(protocol))
      .flatMap((request) => sides.flatMap((side) => statementAccess(request)[side]))
      .map(bareName),
  );

/** `FOR UPDATE` counts, and the `UPDATE` of an upsert does not. */
const claimsOrDeletes = (request: Request): boolean =>
  sqlWordsOf(request).statements.some((words) => /\b(?<!DO |KEY )(UPDATE|DELETE)\b/.test(words));

function tableRolesOf(
  statements: readonly Statement[],
  polls: readonly Statement[],
  idleTimers: readonly ServiceTimer[],
  written: ReadonlySet<string>,
): TableRoles {
  const trailing = statements.filter(isTrailing);
  const polled = tablesIn(polls, ['reads', 'writes']);
  const consuming = trailing.filter(claimsOrDeletes);
  const ownWrites = tablesIn(
    statements.filter((each) => !isTrailing(each)),
    ['writes'],
  );
  const hasWork = trailing.some((each) => statementAccess(each).kind !== 'read');
  // No statement names the tables that a trigger or a function writes.
  const own = hasWork
    ? ownWrites.difference(polled).difference(tablesIn(trailing, ['writes']))
    : written;
  return {
    written: [...written],
    own: [...own],
    polled: [...polled],
    queues: [...polled.intersection(tablesIn(consuming, ['writes']))],
    watched: [...tablesIn(idleTimers, ['reads', 'writes']).difference(polled)],
  };
}

/**
 * Leaves out the rows of tables that only timers write. An execution that waits for a worker is
 * long enough to meet timers that the watch of the idle service has missed.
 */
export function withoutTimerRows(
  rows: readonly RowChange[],
  { written }: TableRoles,
  timers: readonly ServiceTimer[],
): RowChange[] {
  const foreign = tablesIn(timers, ['writes']).difference(new Set(written));
  return rows.filter(({ table }) => !foreign.has(bareName(table)));
}

/** The work of a subject's requests together. */
export function combineWork(all: readonly BackgroundWork[]): BackgroundWork {
  const paces = all.flatMap(({ pace }) => pace ?? []);
  const longest = (time: keyof Pace): number => Math.max(...paces.map((pace) => pace[time]));
  const tables = (part: keyof TableRoles): string[] => [
    ...new Set(all.flatMap(({ tableRoles }) => tableRoles[part])),
  ];
  return {
    statements: all.flatMap(({ statements }) => statements),
    calls: all.flatMap(({ calls }) => calls),
    pace: paces.length > 0 ? { gapMs: longest('gapMs'), quietMs: longest('quietMs') } : undefined,
    tableRoles: {
      written: tables('written'),
      own: tables('own'),
      polled: tables('polled'),
      queues: tables('queues'),
      watched: tables('watched'),
    },
    idleTimers: all.flatMap(({ idleTimers }) => idleTimers),
  };
}
