/**
 * Describes the updates of a request by the columns that its statements assign, and by those that
 * really change. The difference is what a race can lose: a handler that saves a whole row assigns
 * every column, even if it changes only a timestamp, or nothing at all.
 */
import { bareName, isSessionRow } from '../../../../checkers/explore/names.ts';
import type { Observation, RowChange, Statement } from '../../../core/model/explore.ts';
import { isJsonRecord, type JsonObject, jsonOfBody } from '../../traffic/json-body.ts';
import { changedNames, type DatabaseSchema, statementAccess } from '../footprint.ts';
import { normalKey, requiredValueOf } from '../row-keys.ts';
import { isUpdate, rowIdOf } from './rows.ts';

/** The updates of one table. Columns are in lower case, and ignored ones are left out. */
export interface TableWrite {
  readonly table: string;
  readonly statements: readonly Statement[];
  /** Those in which only a timestamp has moved come last. One that stays the same is missing. */
  readonly rows: readonly Required<RowChange>[];
  readonly assigned: ReadonlySet<string>;
  readonly changed: ReadonlySet<string>;
}

export function tableWritesOf(
  { statements, rows }: Pick<Observation, 'statements' | 'rows'>,
  schema: DatabaseSchema,
): TableWrite[] {
  const updates = statements.filter((each) => statementAccess(each).assigns !== undefined);
  const rowsByTable = Map.groupBy(rows, ({ table }) => table);
  const ignored = new Set(schema.ignore.map((name) => name.toLowerCase()));
  return Object.keys(schema.tables).flatMap((table): TableWrite[] => {
    const ofTable = rowsByTable.get(table) ?? [];
    if (schema.ignore.includes(table) || ofTable.some(isSessionRow)) return [];
    const updated = ofTable.filter(isUpdate);
    // No other request can reach a row that this one inserts and then completes.
    if (ofTable.length > 0 && updated.length === 0) return [];
    const own = updates.filter((each) =>
      statementAccess(each).writes.some((name) => bareName(name) === bareName(table)),
    );
    const assigned = new Set(
      own
        .flatMap((each) => statementAccess(each).assigns!.map(bareName))
        .filter((column) => !ignored.has(`${table.toLowerCase()}.${column}`)),
    );
    const changed = new Set(changedNames(updated, schema).map(bareName));
    if (assigned.size + changed.size === 0) return [];
    const { edited = [], stamped = [] } = Object.groupBy(updated, (row) =>
      changedNames([row], schema).length > 0 ? 'edited' : 'stamped',
    );
    return [{ table, statements: own, rows: [...edited, ...stamped], assigned, changed }];
  });
}

/** The columns that a request assigns, as `table.column`. */
export const assignedNamesOf = (
  run: Pick<Observation, 'statements' | 'rows'>,
  schema: DatabaseSchema,
): string[] =>
  tableWritesOf(run, schema).flatMap(({ table, assigned }) =>
    Array.from(assigned, (column) => `${table}.${column}`),
  );

/** Whether a name of `assignedNamesOf` is compared, and is not a timestamp. */
export function isDataColumn(name: string, { tables, ignore }: DatabaseSchema): boolean {
  const table = name.slice(0, name.lastIndexOf('.'));
  const times = (tables[table]?.times ?? []).map((column) => `${table}.${column}`);
  const isExcluded = [...times, ...ignore].some(
    (each) => each.toLowerCase() === name.toLowerCase(),
  );
  return !isExcluded && !ignore.includes(table);
}

/** The columns that `other` changes, and that `writer` assigns without changing them. */
export const writtenBackBy = (writer: TableWrite, other: TableWrite): Set<string> =>
  writer.assigned.intersection(other.changed).difference(writer.changed);

/** The updated row as it was. If it has not changed, the values that select it among `columns`. */
export function rowBefore(
  { rows, statements }: TableWrite,
  columns: readonly string[],
): JsonObject {
  return rows[0]?.before ?? Object.fromEntries(conditionsOf(statements[0]!, columns));
}

/** Whether the row has changed, or else the conditions of a statement select it. */
export function reachesRow(
  { rows, statements }: TableWrite,
  target: Required<RowChange>,
  { tables }: DatabaseSchema,
): boolean {
  const id = rowIdOf(target, tables);
  if (rows.some((row) => rowIdOf(row, tables) === id)) return true;
  return statements.some((statement) => {
    const conditions = conditionsOf(statement, Object.keys(target.before));
    return (
      conditions.length > 0 &&
      conditions.every(([column, value]) => normalKey(String(target.before[column])) === value)
    );
  });
}

const conditionsOf = (statement: Statement, columns: readonly string[]): [string, string][] =>
  columns.flatMap((column): [string, string][] => {
    const value = requiredValueOf(statement, column);
    return value === undefined ? [] : [[column, value]];
  });

/** The changed columns, as `.column`. One that holds a JSON object counts as its changed keys. */
export function changedPartsOf({ before, after }: Required<RowChange>): Set<string> {
  const partsOf = (from: unknown, to: unknown, name: string): string[] => {
    if (JSON.stringify(from) === JSON.stringify(to)) return [];
    const [fromObject, toObject] = [objectIn(from), objectIn(to)];
    if (toObject === undefined) return [name];
    const keys = Object.keys({ ...fromObject, ...toObject });
    return keys.flatMap((key) => partsOf(fromObject?.[key], toObject[key], `${name}.${key}`));
  };
  return new Set(partsOf(before, after, ''));
}

const objectIn = (value: unknown): JsonObject | undefined => {
  const parsed = typeof value === 'string' ? jsonOfBody(Buffer.from(value)) : value;
  return isJsonRecord(parsed) ? parsed : undefined;
};
