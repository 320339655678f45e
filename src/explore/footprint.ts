/** What a request reads and writes, and so which requests and statements can affect each other. */
import type { Observation, RowChange, Statement, TableShape } from '../core/model/explore.ts';
import { isSql } from '../core/protocols/registry.ts';
import { type Access, accessOf } from '../core/wire/access.ts';

export interface DatabaseSchema {
  readonly tables: Readonly<Record<string, TableShape>>;
  /** Tables and `table.column`. */
  readonly ignore: readonly string[];
}

export interface Footprint {
  readonly reads: ReadonlySet<string>;
  readonly writes: ReadonlySet<string>;
}

/** A view, a function or a script may read anything. */
const anything = '*';

export const accessBy = ({ protocol, text }: Statement): Access => accessOf(protocol, text);

export const bareName = (table: string): string =>
  table.split('.').at(-1)!.replaceAll(/["`]/g, '').toLowerCase();

/** Keys and paths hold ids that differ between executions, so their server stands for them. */
export function footprintOf(
  { statements, rows }: Pick<Observation, 'statements' | 'rows'>,
  { tables }: DatabaseSchema,
): Footprint {
  const known = new Map(Object.entries(tables).map(([name, shape]) => [bareName(name), shape]));
  const reads = new Set<string>();
  const writes = new Set(rows.map(({ table }) => bareName(table)));
  for (const statement of statements) {
    const access = accessBy(statement);
    if (['session', 'begin', 'commit', 'rollback'].includes(access.kind)) continue;
    if (!isSql(statement.protocol)) {
      (access.kind === 'read' ? reads : writes).add(`@${statement.to}`);
      continue;
    }
    const names = [...access.reads, ...access.writes].map(bareName);
    for (const name of names) reads.add(known.has(name) ? name : anything);
    if (names.length === 0 && statement.text.includes('(')) reads.add(anything);
    for (const name of access.locks ? names : access.writes) writes.add(bareName(name));
  }
  // A foreign key checks its parent.
  for (const name of writes)
    for (const parent of Object.values(known.get(name)?.references ?? {}))
      reads.add(bareName(parent));
  return { reads, writes };
}

const affects = ({ writes }: Footprint, other: Footprint): boolean =>
  writes
    .values()
    .some((name) => other.reads.has(anything) || other.reads.has(name) || other.writes.has(name));

export const conflict = (a: Footprint, b: Footprint): boolean => affects(a, b) || affects(b, a);

/** The tables that gained or lost rows, and the changed columns, apart from times that moved on. */
export function changedPlaces(
  rows: readonly RowChange[],
  { tables, ignore }: DatabaseSchema,
): string[] {
  const places = rows.flatMap(({ table, before, after }) => {
    if (ignore.includes(table)) return [];
    if (!before || !after) return [table];
    return Object.keys(after)
      .filter((column) => JSON.stringify(before[column]) !== JSON.stringify(after[column]))
      .filter(
        (column) => !(tables[table]?.times.includes(column) && before[column] && after[column]),
      )
      .map((column) => `${table}.${column}`);
  });
  return [...new Set(places)].filter((place) => !ignore.includes(place));
}
