/**
 * A footprint is the set of tables and servers that a request, or one statement, reads and writes.
 * Two requests can race only if one writes what the other reads or writes. So `dsp explore` uses
 * footprints to decide which pairs to race, and before which statements to pause a request.
 */
import { bareName, isSessionRow } from '../../../checkers/explore/names.ts';
import type { Observation, RowChange, Statement, TableShape } from '../../core/model/explore.ts';
import { isSql } from '../../wire/protocols/registry.ts';
import { isCurrentTime } from '../../core/text/time-forms.ts';
import { type Access, accessOf, sqlWordsOf } from '../../wire/access.ts';
import { changedColumns } from '../../../checkers/explore/changed-columns.ts';

export interface DatabaseSchema {
  readonly tables: Readonly<Record<string, TableShape>>;
  /** The tables and columns (`table.column`) that are not compared. */
  readonly ignore: readonly string[];
}

/** Each name is a table, `@node` for a Redis or HTTP server, or `*` for anything. */
export interface Footprint {
  readonly reads: ReadonlySet<string>;
  readonly writes: ReadonlySet<string>;
}

/** Stands for the tables behind a view or a function, which are unknown. */
const anything = '*';

type Sent = Pick<Statement, 'protocol' | 'text' | 'to'>;

export const statementAccess = ({ protocol, text }: Omit<Sent, 'to'>): Access =>
  accessOf(protocol, text);

const shapeIndexes = new WeakMap<DatabaseSchema['tables'], Map<string, TableShape[]>>();

/** Statements name a table without its schema, so one name may have several shapes. */
export function shapesByBareName(
  tables: DatabaseSchema['tables'],
): ReadonlyMap<string, readonly TableShape[]> {
  if (!shapeIndexes.has(tables)) {
    const names = Object.keys(tables);
    shapeIndexes.set(
      tables,
      Map.groupBy(Object.values(tables), (_, i) => bareName(names[i]!)),
    );
  }
  return shapeIndexes.get(tables)!;
}

/** Combines the tables that the statements name with those in which rows really changed. */
export function footprintOf(
  { statements, rows }: Pick<Observation, 'rows'> & { readonly statements: readonly Sent[] },
  { tables }: DatabaseSchema,
): Footprint {
  const shapesOf = shapesByBareName(tables);
  const reads = new Set<string>();
  const writes = new Set(rows.map(({ table }) => bareName(table)));
  for (const statement of statements) {
    const access = statementAccess(statement);
    if (['session', 'begin', 'commit', 'rollback'].includes(access.kind)) continue;
    if (!isSql(statement.protocol)) {
      // Redis keys and URL paths hold ids that differ between executions, so the server is used.
      (access.kind === 'read' ? reads : writes).add(`@${statement.to}`);
      continue;
    }
    const names = [...access.reads, ...access.writes].map(bareName);
    for (const name of names) reads.add(shapesOf.has(name) ? name : anything);
    const isFunctionCall = names.length === 0 && statement.text.includes('(');
    if (isFunctionCall || access.isOpaque) reads.add(anything);
    if (access.isOpaque) writes.add(anything);
    // A locking read conflicts like a write.
    for (const name of access.locks ? names : access.writes) writes.add(bareName(name));
  }
  // A write to a table with a foreign key also reads the parent table.
  for (const name of writes)
    for (const parent of Object.values(shapesOf.get(name)?.at(-1)?.references ?? {}))
      reads.add(bareName(parent));
  return { reads, writes };
}

/** Whether the statement writes anything other than ignored tables and columns. */
export function isComparedWrite(statement: Sent, schema: DatabaseSchema): boolean {
  const { tables, ignore } = schema;
  const { kind, writes, isOpaque = false } = statementAccess(statement);
  if (isOpaque) return true;
  // The ignored column `users.credits` must not be taken for a table `credits`.
  const ignored = new Set(ignore.filter((name) => Object.hasOwn(tables, name)).map(bareName));
  const isIgnored =
    isSql(statement.protocol) && writes.every((table) => ignored.has(bareName(table)));
  return kind === 'write' && !isIgnored && !updatesOnlyIgnored(statement, schema);
}

/** Only a lone `UPDATE` counts, because an upsert or a second statement may also add rows. */
function updatesOnlyIgnored(statement: Sent, { tables, ignore }: DatabaseSchema): boolean {
  const { writes, assigns = [] } = statementAccess(statement);
  const words = sqlWordsOf(statement);
  const isLoneUpdate = words.startsWith('UPDATE') && words.statements.length === 1;
  if (!isLoneUpdate || writes.length !== 1 || assigns.length === 0) return false;
  const ignored = new Set(ignore.map((name) => name.toLowerCase()));
  // Several schemas may have a table of this name.
  const candidates = Object.keys(tables).filter((name) => bareName(name) === bareName(writes[0]!));
  const ignoresAll = (table: string): boolean =>
    assigns.every((column) => ignored.has(`${table}.${column}`.toLowerCase()));
  return candidates.length > 0 && candidates.every(ignoresAll);
}

export const canConflict = (a: Footprint, b: Footprint): boolean => affects(a, b) || affects(b, a);

/** Whether the first footprint writes something that the other reads or writes. */
const affects = ({ writes }: Footprint, other: Footprint): boolean =>
  writes
    .values()
    .some(
      (name) =>
        (name === anything && other.reads.size > 0) ||
        other.reads.has(anything) ||
        other.reads.has(name) ||
        other.writes.has(name),
    );

/**
 * Names what the rows have changed: each table that gained or lost a row, and each updated
 * `table.column`. Ignored names are left out, and so are timestamps that only moved. With `wallMs`,
 * the current Unix time, one that moved to another time counts, like a renewed subscription.
 */
export function changedNames(
  rows: readonly RowChange[],
  { tables, ignore }: DatabaseSchema,
  wallMs?: number,
): string[] {
  const names = rows.flatMap((row) => {
    const { table, before, after } = row;
    if (ignore.includes(table)) return [];
    if (!before || !after) return [table];
    const isMovedTimestamp = (column: string) =>
      tables[table]?.times.includes(column) &&
      before[column] &&
      after[column] &&
      (wallMs === undefined || isSessionRow(row) || isCurrentTime(after[column] as string, wallMs));
    return changedColumns(row)
      .filter((column) => !isMovedTimestamp(column))
      .map((column) => `${table}.${column}`);
  });
  return [...new Set(names)].filter((name) => !ignore.includes(name));
}
