/**
 * Collects the evidence by which the checker tells a harmless difference from a lasting one: which
 * columns are stamps, when a cache entry expires, and whether a poll can still find a job.
 */
import { bareName } from '../../../checkers/explore/names.ts';
import { conditionOf, mentionsColumn, rulesOutRow } from '../../../checkers/intent/polls.ts';
import type { Observation, RowChange, Statement } from '../../core/model/explore.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { isKeyValue, isSql } from '../../wire/protocols/registry.ts';
import { isStampOf } from '../../core/text/time-forms.ts';
import { statementAccess } from './footprint.ts';
import type { State } from './seams.ts';
import { roleOfNode } from '../../../checkers/intent/effect-names.ts';
import { changedColumns } from '../../../checkers/explore/changed-columns.ts';
import { sqlWordsOf } from '../../wire/access.ts';

/** The columns to which these executions have written nothing but the current time. */
export function stampsIn(runs: readonly Observation[], wallMs: number): string[] {
  const isStamp = new Map<string, boolean>();
  for (const row of runs.flatMap(({ rows }) => rows))
    for (const column of changedColumns(row)) {
      const name = `${row.table}.${column}`;
      if (isStamp.get(name) !== false) isStamp.set(name, isStampOf(row.after![column], wallMs));
    }
  return [...isStamp.keys()].filter((name) => isStamp.get(name));
}

export const cacheWritesIn = (statements: readonly Statement[]): Statement[] =>
  statements.filter(
    (each) => isKeyValue(each.protocol) && !each.isPoll && statementAccess(each).kind === 'write',
  );

/**
 * Reads when the keys expire that the requests delete or overwrite. After a failure, those that the
 * trial has written are current, and so cannot be the cause of a stale read.
 */
export async function cacheExpiryOf(
  state: State,
  usual: readonly Statement[],
  statements: readonly Statement[],
): Promise<Observation['cacheExpiry']> {
  const keysOf = (all: readonly Statement[]): Set<string> =>
    new Set(all.flatMap((each) => statementAccess(each).writes));
  const writes = cacheWritesIn(statements);
  const hasFailure = statements.some(({ failure }) => failure !== undefined);
  const current = keysOf(hasFailure ? writes.filter(({ failure }) => !failure) : []);
  let longest: { readonly node: string; readonly ms: number } | undefined;
  for (const [node, commands] of Map.groupBy([...usual, ...writes], ({ to }) => to)) {
    const keys = [...keysOf(commands).difference(current)];
    for (const ms of (await state.lifetimesOfKeys?.(node as NodeId, keys)) ?? [])
      if (ms > (longest?.ms ?? 0)) longest = { node, ms };
  }
  if (longest === undefined || longest.ms === Infinity) return undefined;
  // Part of the lifetime has passed, so rounding up gives the figure that the service's code has.
  const stepSeconds = longest.ms > 20_000 ? 10 : 1;
  const seconds = Math.ceil(longest.ms / 1000 / stepSeconds) * stepSeconds;
  return { role: roleOfNode(longest.node), seconds };
}

type Query = Pick<Statement, 'protocol' | 'text' | 'parameters'>;

/** The columns of these rows that the timers have in their conditions. */
export function soughtColumnsIn(rows: readonly RowChange[], timers: readonly Query[]): string[] {
  const samples = new Map(rows.map(({ table, after = {} }) => [table, Object.keys(after)]));
  return [...samples].flatMap(([table, columns]) => {
    const conditions = timers
      .filter((timer) => tablesOf(timer).has(bareName(table)))
      .map(conditionOf);
    return columns
      .filter((column) => conditions.some((condition) => mentionsColumn(condition, column)))
      .map((column) => `${table}.${column}`);
  });
}

function tablesOf(query: Query): Set<string> {
  const { reads, writes } = statementAccess(query);
  return new Set([...reads, ...writes].map(bareName));
}

/** Whether the query may select one of the rows. If that is unclear, it may. */
export function mayFindRows(query: Query, rows: readonly RowChange[]): boolean {
  if (!isSql(query.protocol)) return false;
  const { isOpaque = false } = statementAccess(query);
  const tables = tablesOf(query);
  // A column in the condition may then be another table's.
  const isJoin = sqlWordsOf(query).has('JOIN');
  const isSought = ({ table, after = {} }: RowChange): boolean =>
    tables.has(bareName(table)) && (isJoin || !rulesOutRow(conditionOf(query), after));
  return isOpaque || rows.some(isSought);
}
