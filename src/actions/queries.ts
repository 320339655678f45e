/** Turns a query that is given as `once` or as an invariant into a check. */
import { shown } from '../core/text/shown.ts';
import type { Check } from './check-call.ts';
import type { RunState } from './run-state.ts';
import { locatedAt } from './source-lines.ts';
import type { Table } from './sql-drivers.ts';
import { objectsOf } from './sql.ts';

export function onceQuery(state: RunState, action: string, query: string): Check {
  /** Seed data may have other strings in the column. */
  let seeded: ReadonlySet<string> | undefined;
  return queryCheck(state, ['once', action], query, ({ columns, rows }) => {
    const values = rows.map(([first]) => first).filter((value) => value !== null && value !== '');
    const others = values.filter((value) => !isNumeric(value));
    seeded ??= new Set(others.map(String));
    const wrong = others.find((value) => !seeded!.has(String(value)));
    if (wrong === undefined) return values.filter(isNumeric).map(Number);
    throw new TypeError(`the first column must hold ids, and ${columns[0]} has ${shown(wrong)}`);
  });
}

const isNumeric = (value: unknown): boolean => /^-?\d+(\.\d+)? *$/.test(String(value));

export const invariantQuery = (state: RunState, title: string, query: string): Check =>
  queryCheck(state, ['invariants', title], query, (table) => {
    if (table.rows.length === 0) return;
    // The shape of a failed `assert.deepEqual(rows, [])`, without the cost of its diff.
    const comparison = { operator: 'deepEqual', actual: objectsOf(table), expected: [] };
    throw Object.assign(new Error(), comparison, {
      name: 'AssertionError',
      generatedMessage: true,
    });
  });

export const settledQuery = (state: RunState, query: string): Check =>
  queryCheck(state, ['explore', 'settled'], query, ({ rows }) => {
    const [value, ...others] = rows.flat();
    if (rows.length !== 1 || others.length > 0) return rows.length === 0;
    // MySQL's true is 1, which may also be the id of the last pending job.
    if (/^\s*select[\s(]+(not\b|count\([^)]*\)\s*=\s*0)/i.test(query)) return Boolean(value);
    if (value === 0 && /^\s*select\s+count\(/i.test(query))
      throw new TypeError('a count is always one row: use SELECT count(*) = 0');
    return value === true;
  });

const queryCheck =
  (state: RunState, path: string[], query: string, read: (table: Table) => unknown): Check =>
  async () => {
    try {
      const tables = await state.databases.query(query);
      if (tables.length === 1) return read(tables[0]!);
      throw new TypeError(`the query must have one SELECT statement, and has ${tables.length}`);
    } catch (thrown) {
      throw locatedAt(thrown as Error, state.definition, path);
    }
  };
