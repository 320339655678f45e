/**
 * Builds the picture that explains a finding: a table of statements in time order, with one column
 * for each action that took part. Each row gets a relevance, and the least relevant rows are left
 * out.
 */
import { present } from '../../../core/data/present.ts';
import type { SequenceStep } from '../../../core/findings/sequence.ts';
import type { Interleaving, InterleavingRow } from '../../../core/findings/statements.ts';
import { otherWrites } from './other-writers.ts';
import { rankStatements, relevanceRanks } from './relevance.ts';
import { requestRows, statementRows } from './rows.ts';
import { endNs, type LoggedStatement } from './statement.ts';
import type { FindingSubject } from './subject.ts';
import { type AttributedTraffic, isRequest } from './traffic.ts';

/** Selects what a picture shows. */
export interface Focus {
  /** The ids of the actions. */
  readonly ids: readonly number[];
  readonly subject: FindingSubject;
  /** The statements that the story names. */
  readonly central: readonly LoggedStatement[];
  readonly faults: readonly SequenceStep[];
  /** The row limit, not counting the rows that stand for omitted statements. */
  readonly rowsMax: number;
}

interface Column {
  readonly name: string;
  readonly statements: readonly LoggedStatement[];
  readonly requests?: readonly LoggedStatement[];
  /** Whether several nodes share it, so that each row names its sender. */
  readonly isShared?: true;
}

const columnsMax = 3;

/** Returns an action's label, such as `deposit 17`. */
export const actionLabel = ({ actions }: AttributedTraffic, id: number): string =>
  `${actions.get(id)?.action ?? 'action'} ${id}`;

/** Returns undefined if the actions have no statements in a protocol that dsp reads. */
export function interleavingOf(focus: Focus, traffic: AttributedTraffic): Interleaving | undefined {
  const { subject, central, faults, rowsMax } = focus;
  const columns = columnsOf(focus, traffic);
  const statements = columns.map((column) => column.statements);
  if (!statements.flat().some(({ protocol }) => protocol !== undefined)) return undefined;
  const ranked = rankStatements(statements, central, subject);
  const columnOf = new Map(
    statements.flatMap((ofColumn, index) => ofColumn.map((each) => [each, index] as const)),
  );
  const assigned = central.flatMap(({ access }) => access.assigns ?? []);
  const resultColumnsToKeep = [...assigned, ...subject.columns].map((name) => name.toLowerCase());
  const named = new Set([...central, ...focus.ids.flatMap((id) => traffic.mentionsOf(id))]);
  const rowsOf = (statement: LoggedStatement): InterleavingRow[] => {
    const column = columnOf.get(statement);
    if (column === undefined) return [];
    const { action, from = 'another client' } = holderOf(statement, traffic) ?? {};
    const holder = action === undefined ? from : actionLabel(traffic, action);
    // The writes of other actions are context, unless the story names them.
    const isContext = columns[column]!.isShared && !named.has(statement);
    const rankMax = isContext ? relevanceRanks.related : Infinity;
    const position = { column, relevance: Math.min(rankMax, ranked.get(statement)!) };
    const rows = statementRows(statement, position, holder, resultColumnsToKeep);
    return columns[column]!.isShared ? rows.map((row) => withSender(row, statement)) : rows;
  };
  const ofRequests = columns.flatMap(({ requests = [] }, column) =>
    requests.flatMap((request) => {
      const { arrivedNs, endedNs = Infinity } = request;
      const best = statements[column]!.filter(
        (each) => arrivedNs <= each.arrivedNs && each.arrivedNs <= endedNs,
      ).reduce((most, each) => Math.max(most, ranked.get(each)!), 0);
      // A request ranks higher if it is the action's only one, or frames a central statement.
      const isFrame =
        requests.length === 1 || best === relevanceRanks.central || central.includes(request);
      return requestRows(request, {
        column,
        relevance: isFrame ? relevanceRanks.frame : relevanceRanks.context,
      });
    }),
  );
  const ofFaults = faults.map(({ timeNs, text }) => ({
    timeNs,
    text,
    relevance: relevanceRanks.evidence,
  }));
  const rows = [...ofRequests, ...traffic.all.flatMap(rowsOf), ...ofFaults];
  const guesses = statements.map((ofColumn) =>
    ofColumn.some(({ isGuess }) => isGuess) ? 'matched by values, node and time' : '',
  );
  return {
    columns: columns.map(({ name }) => name),
    rows: mostRelevantRows(sortRows(rows), rowsMax),
    ...present({ guesses: guesses.some(Boolean) ? guesses : undefined }),
  };
}

const withSender = (row: InterleavingRow, { from }: LoggedStatement): InterleavingRow => ({
  ...row,
  note: row.note === undefined ? from : `${from}; ${row.note}`,
});

/**
 * The columns are the actions, then workers that wrote their ids, then holders of their locks. The
 * last one also takes every other write to their rows and keys, and the workers without a column.
 */
function columnsOf({ ids, central }: Focus, traffic: AttributedTraffic): Column[] {
  const ofAction = (id: number): Column => ({
    name: actionLabel(traffic, id),
    statements: traffic.statementsOf(id),
    requests: traffic.requestsOf(id),
  });
  const workers = ids.flatMap((id) =>
    Array.from(
      Map.groupBy(traffic.mentionsOf(id), ({ from }) => from),
      ([from, statements]) => ({ name: `${from}, with the value ${id}`, statements }),
    ),
  );
  const background = workers.flatMap(({ statements }) => statements);
  // When two actions raced, a third that only delayed them is irrelevant.
  const holders = (ids.length > 1 ? [] : traffic.statementsOf(ids[0]!))
    .flatMap((waiter) => holderOf(waiter, traffic) ?? [])
    .map(({ action, from, transaction }) =>
      action === undefined ? { name: from, statements: transaction } : ofAction(action),
    );
  const all = [...ids.map(ofAction), ...workers, ...holders];
  const distinct = [...new Map(all.map((column) => [column.name, column])).values()];
  const missingFrom = (columns: readonly Column[]): LoggedStatement[] => {
    const shown = columns.flatMap(({ statements }) => statements);
    const own = [...ids.flatMap((id) => traffic.statementsOf(id)), ...background];
    const wanted = [
      ...background,
      ...otherWrites(own, traffic),
      ...central.filter((each) => !isRequest(each)),
    ];
    return [...new Set(wanted).difference(new Set(shown))];
  };
  const fitting = distinct.slice(0, columnsMax);
  if (missingFrom(fitting).length === 0) return fitting;
  const kept = distinct.slice(0, columnsMax - 1);
  const statements = missingFrom(kept).toSorted((a, b) => a.arrivedNs - b.arrivedNs);
  return [...kept, { name: 'others', statements, isShared: true }];
}

/** Finds the last statement of the connection whose lock `waiter` waited for. */
const holderOf = (
  waiter: LoggedStatement,
  { all }: AttributedTraffic,
): LoggedStatement | undefined =>
  waiter.waitedFor &&
  all.findLast(
    (each) => each.connection === waiter.waitedFor!.connection && each.arrivedNs <= endNs(waiter),
  );

/** Sorts by time. On a tie, a waiter follows the statement or error that released its lock. */
export function sortRows(rows: readonly InterleavingRow[]): InterleavingRow[] {
  const rank = ({ kind, connection, trouble }: InterleavingRow): number =>
    kind === 'reply' ? 3 : connection === undefined ? (trouble ? 1 : 2) : 0;
  return rows.toSorted((a, b) => a.timeNs - b.timeNs || rank(a) - rank(b));
}

/** Keeps the most relevant rows, preferring those near the best. A count replaces each gap. */
export function mostRelevantRows(
  rows: readonly InterleavingRow[],
  rowsMax: number,
): InterleavingRow[] {
  const byRelevance = (a: number, b: number): number => rows[b]!.relevance! - rows[a]!.relevance!;
  const best = [...rows.keys()].toSorted(byRelevance).slice(0, 4);
  const distance = (index: number): number =>
    Math.min(...best.map((each) => Math.abs(each - index)));
  const kept = [...rows.keys()]
    .toSorted((a, b) => byRelevance(a, b) || distance(a) - distance(b))
    .slice(0, rowsMax)
    .toSorted((a, b) => a - b);
  // Emit each kept row with the gap before it. `rows.length` is a sentinel for the last gap. A gap
  // of one row is shown as that row, since a count would be no shorter.
  return [...kept, rows.length].flatMap((index, i) => {
    const from = (kept[i - 1] ?? -1) + 1;
    const omitted = index - from;
    if (omitted < 2) return rows.slice(from, index + 1);
    const text = `${omitted} more statements`;
    const gap: InterleavingRow = { timeNs: rows[from]!.timeNs, text, relevance: 0, omitted };
    return [gap].concat(rows.slice(index, index + 1));
  });
}
