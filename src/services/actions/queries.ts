/**
 * Turns a SQL string that is given as a `once`, an invariant or `explore.settled` into a check
 * function.
 */
import { shown } from '../../core/text/shown.ts';
import type { CheckFunction } from './check-call.ts';
import type { RunState } from './run-state.ts';
import { locatedAt } from './source-lines.ts';
import type { ResultTable } from '../../wire/protocols/sql-drivers.ts';
import { sqlTokensOf } from '../../wire/access.ts';
import { objectsOf } from './sql.ts';

/** The query's first column holds the ids of the actions that took effect. */
export function onceQuery(state: RunState, action: string, query: string): CheckFunction {
  /** The values of the first call that are not ids. They are seed data, and are not an error. */
  let seeded: ReadonlySet<string> | undefined;
  return queryCheck(state, ['once', action], query, ({ columns, rows }) => {
    const values = rows.map(([first]) => first).filter((value) => value !== null && value !== '');
    const nonNumeric = values.filter((value) => !isNumeric(value));
    seeded ??= new Set(nonNumeric.map(String));
    const wrong = nonNumeric.find((value) => !seeded!.has(String(value)));
    if (wrong === undefined) return values.filter(isNumeric).map(Number);
    throw new TypeError(`the first column must hold ids, and ${columns[0]} has ${shown(wrong)}`);
  });
}

const isNumeric = (value: unknown): boolean => /^-?\d+(\.\d+)? *$/.test(String(value));

/** The query must return no rows. */
export const invariantQuery = (state: RunState, title: string, query: string): CheckFunction =>
  queryCheck(state, ['invariants', title], query, (table) => {
    if (table.rows.length === 0) return;
    // Imitates a failed `assert.deepEqual(rows, [])`, without the cost of its diff.
    const comparison = { operator: 'deepEqual', actual: objectsOf(table), expected: [] };
    throw Object.assign(new Error(), comparison, {
      name: 'AssertionError',
      generatedMessage: true,
    });
  });

/** The work is done if the query returns no rows, or one true value. */
export const settledQuery = (state: RunState, query: string): CheckFunction =>
  queryCheck(state, ['explore', 'settled'], query, ({ rows }) => {
    const [value, ...others] = rows.flat();
    if (rows.length !== 1 || others.length > 0) return rows.length === 0;
    // MySQL's true is 1, which may also be the id of the last pending job. So a number counts as a
    // boolean only if the query starts with `SELECT NOT` or `SELECT count(…) = 0`.
    const words = sqlTokensOf({ text: query })
      .map(({ key, text }) => key || text)
      .join(' ');
    if (/^SELECT [( ]*(NOT\b|COUNT \([^)]*\) = 0)/.test(words)) return Boolean(value);
    if (value === 0 && words.startsWith('SELECT COUNT ('))
      throw new TypeError('a count is always one row: use SELECT count(*) = 0');
    return value === true;
  });

/** `path` is the query's field in the workload, so that an error can point to its line. */
const queryCheck =
  (
    state: RunState,
    path: string[],
    query: string,
    read: (table: ResultTable) => unknown,
  ): CheckFunction =>
  async () => {
    try {
      const tables = await state.databases.query(query);
      if (tables.length === 1) return read(tables[0]!);
      throw new TypeError(`the query must have one SELECT statement, and has ${tables.length}`);
    } catch (thrown) {
      throw locatedAt(thrown as Error, state.definition, path);
    }
  };
