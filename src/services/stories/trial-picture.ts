/**
 * Adds a table of interleaved statements to each finding of `dsp explore`. It shows the trial (one
 * execution of the requests under test) that exposed the finding, with one column per request. Rows
 * are ranked by relevance, so that a long table can be cut.
 */
import { type ExploreDetails, exploreDetailsOf } from '../../core/findings/explore.ts';
import type { Interleaving, InterleavingRow } from '../../core/findings/statements.ts';
import type { CheckResult } from '../../core/findings/verdict.ts';
import { eachEntry } from '../../core/history/entry-columns.ts';
import {
  type Failure,
  afterFirst,
  isQuotaSubject,
  type RequestName,
  type Statement as Recorded,
  type Trial,
} from '../../core/model/explore.ts';
import { isKeyValue } from '../../wire/protocols/registry.ts';
import type { CheckInput } from '../../core/seams/checker.ts';
import { accessOf } from '../../wire/access.ts';
import { sortRows, mostRelevantRows } from './wire/interleaving.ts';
import { leadingMisses, rankStatements, relevanceRanks } from './wire/relevance.ts';
import { statementRows } from './wire/rows.ts';
import { brief, endNs, type LoggedStatement, statementsOf, tookEffect } from './wire/statement.ts';
import { isOnTables, type FindingSubject } from './wire/subject.ts';

/** A statement whose `action` is the index of its column. */
type ColumnStatement = LoggedStatement & Recorded & { readonly action: number };

/**
 * The row limit of the finding at this position. Later ones keep fewer, so the verdict stays small.
 */
const rowsMaxAt = (position: number): number => (position < 5 ? 200 : 24);

export function withTrialPictures(result: CheckResult, { history }: CheckInput): CheckResult {
  const findings = result.findings.map((finding, position) => {
    const details = exploreDetailsOf(finding);
    if (details === undefined) return finding;
    const story = details.effect === '' ? [] : [details.effect];
    if (details.subject.id.endsWith(`+${afterFirst}`))
      story.push('dsp first sent the request once, which created the row');
    else if (isQuotaSubject(details.subject.id))
      story.push('dsp first repeated the request until only one more was allowed');
    const explained = story.length === 0 ? finding : { ...finding, story };
    if (details.trialIndex === undefined) return explained;
    const trial = eachEntry(history, details.trialIndex).next().value?.value as Trial;
    return { ...explained, interleaving: trialPicture(trial, details, rowsMaxAt(position)) };
  });
  return { ...result, findings };
}

/** The note on a statement into which dsp injected this kind of failure. */
const injections: Record<Failure['kind'], string> = {
  cut: 'dsp cut the connection first',
  'lost-reply': 'dsp dropped the reply',
  error: 'dsp caused',
};

/** The note on a statement at which dsp intervened. */
const interventions: Record<NonNullable<Recorded['handling']>, string> = {
  'killed-before': 'dsp killed the process first',
  'killed-after': 'dsp then killed the process',
  stalled: 'dsp held the reply',
  withheld: 'dsp acknowledged it, and kept it back',
  delivered: 'dsp delivered it now',
};

/** A picture has room for this many columns. */
const columnsMax = 3;

/**
 * Builds the table. A statement's `actor` is the index of the request that sent it. The subject is
 * the data that differs from the undisturbed executions.
 */
function trialPicture(trial: Trial, details: ExploreDetails, rowsMax: number): Interleaving {
  const { requests } = details.subject;
  const workers = workersByColumn(trial.observed.statements, columnsMax - requests.length);
  const statements = assignColumns(
    trial.observed.statements,
    (statement) =>
      requests.length + workers.findIndex((nodes) => nodes.includes(workerOf(statement))),
  );
  const columns = [
    ...requests.map((request) => `${titleOfRequest(request)} (${request.node})`),
    ...workers.map((nodes) => `in the background (${nodes.join(', ')})`),
  ];
  const byColumn = columns.map((_, column) => statements.filter(({ action }) => action === column));
  const subject = differingData(details, statements);
  const ranked = rankTrial(trial, byColumn, subject);
  const rowsOf = (statement: ColumnStatement): InterleavingRow[] => {
    const { action: column, failure, isError, result = '' } = statement;
    const position = { column, relevance: ranked.get(statement)! };
    const rows = statementRows(statement, position, 'the other request', subject.columns);
    if (statement.wasPaused)
      return rows.with(0, { ...rows[0]!, trouble: 'dsp paused it at its first write' });
    if (statement.handling)
      return rows.with(rows.length - 1, {
        ...rows.at(-1)!,
        trouble: interventions[statement.handling],
      });
    if (isBeforeExpiry(statement, trial))
      return rows.with(0, { ...rows[0]!, trouble: 'dsp held it until its lease had expired' });
    if (failure === undefined) return rows;
    // The statement's last row notes the failure: `dsp caused error 40P01`, or `… this error`.
    const error = failure === 'error' && isError ? ` error ${result}` : '';
    const closing = 'isOrderly' in trial.disturbance ? ', and closed the connection in order' : '';
    const trouble =
      injections[failure] + closing + (failure === 'error' ? error || ' this error' : '');
    return [...rows.slice(0, -1), { ...rows.at(-1)!, trouble }];
  };
  // A reply has no time of its own, so it follows the last statement that was sent before it.
  const replies = trial.observed.replies.flatMap((reply, column): InterleavingRow[] => {
    const last = byColumn[column]?.findLast(({ isLate }) => !isLate) ?? statements.at(-1);
    if (reply === null || last === undefined) return [];
    const row = {
      column,
      timeNs: endNs(last),
      text: reply.status,
      relevance: relevanceRanks.central,
    };
    return [{ ...row, kind: 'reply', ...(reply.assertion && { trouble: reply.assertion }) }];
  });
  return {
    columns,
    rows: mostRelevantRows(sortRows([...statements.flatMap(rowsOf), ...replies]), rowsMax),
  };
}

const isBeforeExpiry = ({ id }: Recorded, { disturbance }: Trial): boolean =>
  disturbance.kind === 'race' &&
  disturbance.expiresLeases === true &&
  disturbance.switches[0] === id;

/** A callback is shown with the statements that handle it. */
const workerOf = ({ from, to, isCallback }: Recorded): string => (isCallback ? to : from);

/** Gives each node with background work a column. The last column takes all that remain. */
function workersByColumn(recorded: readonly Recorded[], room: number): string[][] {
  const nodes = [...new Set(recorded.filter(({ actor }) => actor === undefined).map(workerOf))];
  return [...Map.groupBy(nodes, (_, index) => Math.min(index, room - 1)).values()];
}

/** Assigns the statements to columns. `workerColumnOf` decides for those of no request. */
function assignColumns(
  recorded: readonly Recorded[],
  workerColumnOf: (statement: Recorded) => number,
): ColumnStatement[] {
  const exchanges = recorded.map((statement) => {
    const { heldNs: _, injectedBy: __, ...each } = statement;
    // A blocked statement waited for a lock. Its holder is taken to be the other request's last
    // statement to the same node before the wait ended.
    const holder =
      each.wasBlocked &&
      recorded.findLast(
        ({ actor, to, arrivedNs }) =>
          actor !== each.actor && to === each.to && arrivedNs <= endNs(each),
      );
    const waitedFor = holder && { connection: holder.connection, until: brief(holder) };
    return {
      ...(waitedFor && { waitedFor }),
      ...each,
      action: each.actor ?? workerColumnOf(statement),
    };
  });
  const statements = statementsOf(exchanges) as ColumnStatement[];
  // Statements that only set up a session are left out, unless one was made to fail.
  for (const each of exchanges)
    if (each.failure && !statements.some(({ id }) => id === each.id)) {
      const transaction: ColumnStatement[] = [];
      transaction.push({ ...each, access: accessOf(each.protocol, each.text), transaction });
      statements.push(...transaction);
    }
  return statements;
}

/** The tables and columns that the comparison names. */
function differingData(
  { comparison }: ExploreDetails,
  statements: readonly ColumnStatement[],
): FindingSubject {
  const labels = comparison.rows.map(({ label }) => label.replace(/ \(.*/s, '').toLowerCase());
  const words = new Set(labels.flatMap((label) => label.split(/[ .:]/)));
  const used = new Set(statements.flatMap(({ access }) => access.writes.concat(access.reads)));
  const tables = [...used].filter((table) => words.has(table.toLowerCase()));
  return { tables, columns: labels.flatMap((label) => label.split('.').slice(1)), values: [] };
}

/**
 * Ranks the statements. Most relevant are those that dsp interfered with, their retries, the first
 * writes of the differing columns, and reads that missed a write.
 */
function rankTrial(
  { disturbance }: Trial,
  columns: readonly (readonly ColumnStatement[])[],
  subject: FindingSubject,
): Map<LoggedStatement, number> {
  const statements = columns.flat();
  const isRace = disturbance.kind === 'race';
  // The statements at which dsp switched between the requests, or injected a failure.
  const targeted = statements.filter(({ id, failure }) =>
    isRace ? disturbance.switches.includes(id) : failure,
  );
  const misses = isRace ? leadingMisses(columns, subject) : [];
  const retries = isRace
    ? []
    : targeted.flatMap(
        (failed) =>
          statements.find(
            (each) =>
              each.arrivedNs > failed.arrivedNs &&
              each.text === failed.text &&
              String(each.parameters) === String(failed.parameters),
          ) ?? [],
      );
  const assignments = columns.flatMap(
    (column) =>
      column.find(
        (each) =>
          isOnTables(each, subject) &&
          each.access.assigns?.some((name) => subject.columns.includes(name.toLowerCase())),
      ) ?? [],
  );
  // In background work, the polls and callbacks show why a node acted, and any write may decide.
  const isDeciding = (each: ColumnStatement): boolean =>
    each.handling !== undefined ||
    each.isCallback === true ||
    (each.isPoll === true && !isKeyValue(each.protocol)) ||
    (each.actor === undefined && tookEffect(each) && isOnTables(each, subject));
  const leases = statements.filter(
    (each) => isRace && disturbance.expiresLeases && isKeyValue(each.protocol) && tookEffect(each),
  );
  const central = [
    ...statements.filter(isDeciding),
    ...leases,
    ...targeted,
    ...assignments,
    ...retries,
    ...misses.flatMap(({ read, write }) => [read, write]),
  ];
  const ranked = rankStatements(columns, central, subject);
  // Then raises a few more statements of each request: the repetition of its first write, the end
  // of that write's transaction, and, if no race was found, the read before it.
  for (const column of columns) {
    const [write, ...later] = column.filter(
      (each) => tookEffect(each) && isOnTables(each, subject),
    );
    const repeated = later.findLast(({ text }) => text === write!.text);
    const read = column.findLast(
      (each) =>
        each.access.kind === 'read' &&
        isOnTables(each, subject) &&
        each.arrivedNs < (write?.arrivedNs ?? Infinity),
    );
    // The end of a transaction shows what was kept.
    for (const each of [
      repeated,
      write?.transaction.at(-1),
      misses.length === 0 ? read : undefined,
    ])
      if (each) ranked.set(each, Math.max(relevanceRanks.frame, ranked.get(each) ?? 0));
  }
  return ranked;
}

/** The name of an endpoint would repeat the request's line. Only its derived field adds to that. */
function titleOfRequest({ id, line }: RequestName): string {
  if (!id.startsWith(`${line.split(' ')[0]} /`)) return `${id}, ${line}`;
  return line + (/ \{\w+\}$/.exec(id)?.[0] ?? '');
}
