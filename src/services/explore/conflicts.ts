/**
 * Decides whether the order of a statement and another request can matter. A footprint
 * (`footprint.ts`) compares only tables. This also knows that
 *
 * - statements that name different rows by their primary key do not meet;
 * - a plain read sees no uncommitted write and waits for no lock;
 * - a plain read is not affected by a request that changes none of its columns; and
 * - inserts into a table that neither request reads commute.
 *
 * Whatever is not certain is a conflict.
 */
import { bareName } from '../../../checkers/explore/names.ts';
import type { References, RowChange, Statement } from '../../core/model/explore.ts';
import { isSql } from '../../wire/protocols/registry.ts';
import { changedColumns } from '../../../checkers/explore/changed-columns.ts';
import { sqlWordsOf } from '../../wire/access.ts';
import { mayCommit } from './disturbances.ts';
import {
  canConflict,
  type DatabaseSchema,
  type Footprint,
  footprintOf,
  shapesByBareName,
  statementAccess,
} from './footprint.ts';
import { normalKey, requiredValueOf } from './row-keys.ts';

/** How a statement uses the data. */
interface Use {
  readonly statement: Statement;
  readonly footprint: Footprint;
  /** Present if it uses one table, and no other. */
  readonly table: string | undefined;
  /** The key of the only row that it uses, or `newRow`. */
  readonly row: string | undefined;
}

/** Stands for all inserted rows, because their keys differ between executions. */
const newRow = '<new>';

/** Whether it is a SQL statement that neither writes nor locks. A function might do both. */
export function isPlainRead(statement: Statement): boolean {
  const { kind, reads, locks, isOpaque } = statementAccess(statement);
  return isSql(statement.protocol) && kind === 'read' && reads.length > 0 && !locks && !isOpaque;
}

function isPlainInsert(statement: Statement): boolean {
  const words = sqlWordsOf(statement);
  const mayUseOldRows = words.has('SELECT', 'IGNORE', 'ON CONFLICT', 'ON DUPLICATE');
  return words.startsWith('INSERT') && !mayUseOldRows && !statementAccess(statement).isOpaque;
}

export class Conflicts {
  readonly #schema: DatabaseSchema;
  readonly #others: readonly Use[];
  /** By table, the changes in all serial runs. Without them, only footprints are compared. */
  readonly #changes: ReadonlyMap<string, readonly RowChange[]> | undefined;
  /** The tables that the preempted request writes. */
  readonly #written: ReadonlySet<string>;
  /** The tables that either request uses for more than inserts. */
  readonly #consulted: ReadonlySet<string>;
  /** The tables in which a statement has failed, perhaps for a unique index over several rows. */
  readonly #constrained: ReadonlySet<string>;
  /** The tables that change although no statement writes them, as by a trigger or a cascade. */
  readonly #hidden: Footprint;

  /** `others` are the statements of the other request, and `own` those of the preempted one. */
  static inRuns(
    others: readonly Statement[],
    own: readonly Statement[],
    { alone, serial }: Pick<References, 'alone' | 'serial'>,
    schema: DatabaseSchema,
  ): Conflicts {
    // Only serial runs use the same rows for both requests. The survey does not.
    const rows = serial.length > 0 ? [...alone, ...serial].flat().flatMap((run) => run.rows) : null;
    return new Conflicts(others, own, schema, rows ?? undefined);
  }

  constructor(
    others: readonly Statement[],
    own: readonly Statement[],
    schema: DatabaseSchema,
    rows?: readonly RowChange[],
  ) {
    const all = [...own, ...others];
    const tablesOf = (statements: readonly Statement[], ...sides: ('reads' | 'writes')[]) =>
      new Set(
        statements
          .flatMap((each) => sides.flatMap((side) => statementAccess(each)[side]))
          .map(bareName),
      );
    this.#schema = schema;
    this.#changes = rows && Map.groupBy(rows, ({ table }) => bareName(table));
    this.#written = tablesOf(own, 'writes');
    this.#consulted = tablesOf(
      all.filter((each) => !isPlainInsert(each)),
      'reads',
      'writes',
    );
    this.#constrained = tablesOf(
      all.filter(({ isError }) => isError),
      'writes',
    );
    const hidden = new Set(this.#changes?.keys()).difference(tablesOf(all, 'writes'));
    this.#hidden = { reads: new Set(), writes: hidden };
    const distinct = new Map(
      others.map((each) => [`${each.text} ${each.parameters.join()}`, each]),
    );
    this.#others = Array.from(distinct.values(), (each) => this.#useOf(each));
  }

  /** Whether the other request removes rows from a table that the statement reads. */
  mayLoseRows(statement: Statement): boolean {
    return statementAccess(statement).reads.some(
      (table) => this.#changes?.get(bareName(table))?.some(({ after }) => !after) ?? false,
    );
  }

  /** Whether it matters if the other request runs before or after this statement. */
  affects(statement: Statement): boolean {
    const isUncommitted = statement.isInTransaction && !mayCommit(statement);
    return this.#conflicts(statement, isUncommitted);
  }

  /** Whether it matters if the other request runs before or after this statement's commit. */
  affectsCommitOf(statement: Statement): boolean {
    return !isPlainRead(statement) && this.#conflicts(statement, false);
  }

  #conflicts(statement: Statement, isUncommitted: boolean): boolean {
    const own = this.#useOf(statement);
    if (canConflict(own.footprint, this.#hidden)) return true;
    // Any write may be the one that causes the hidden changes.
    const mayCause = own.footprint.writes.size > 0 && this.#hidden.writes.size > 0;
    return this.#others.some((other) => {
      if (isUncommitted && isSql(statement.protocol) && isPlainRead(other.statement))
        return sqlWordsOf(statement).startsWith('LOCK', 'TRUNCATE');
      if (mayCause && canConflict(other.footprint, this.#hidden)) return true;
      if (!canConflict(own.footprint, other.footprint) || this.#areApart(own, other)) return false;
      return !isPlainRead(statement) || this.#changesResultOf(own, other);
    });
  }

  #areApart(a: Use, b: Use): boolean {
    if (a.table === undefined || a.table !== b.table || this.#constrained.has(a.table))
      return false;
    if (isPlainInsert(a.statement) && isPlainInsert(b.statement))
      return a.row !== undefined && !this.#consulted.has(a.table);
    return a.row !== undefined && b.row !== undefined && a.row !== b.row;
  }

  /** Whether the other statement may change what a plain read returns. */
  #changesResultOf({ statement, footprint }: Use, other: Use): boolean {
    const { writes, isOpaque } = statementAccess(other.statement);
    if (isOpaque || footprint.reads.has('*')) return true;
    const tables = writes.map(bareName).filter((table) => footprint.reads.has(table));
    // The serial runs do not show what it does to rows that the preempted request has half changed.
    const changes = this.#changes;
    if (changes === undefined || tables.some((table) => this.#written.has(table)))
      return tables.length > 0;
    const text = statement.text.toLowerCase();
    const readsWholeRows = /(?<!count\()\*|json|…/.test(text);
    const isRead = (column: string) => readsWholeRows || text.includes(column.toLowerCase());
    return tables
      .flatMap((table) => changes.get(table) ?? [])
      .some((row) => !row.before || !row.after || changedColumns(row).some(isRead));
  }

  #useOf(statement: Statement): Use {
    const footprint = footprintOf({ statements: [statement], rows: [] }, this.#schema);
    const { reads, writes, isOpaque } = statementAccess(statement);
    const tables = [...new Set([...reads, ...writes].map(bareName))];
    const isSimple = isSql(statement.protocol) && tables.length === 1 && !isOpaque;
    const table = isSimple ? tables[0] : undefined;
    return { statement, footprint, table, row: table && this.#rowOf(statement, table) };
  }

  #rowOf(statement: Statement, table: string): string | undefined {
    const shapes = shapesByBareName(this.#schema.tables).get(table);
    const shape = shapes?.length === 1 ? shapes[0] : undefined;
    if (this.#changes === undefined || shape?.key.length !== 1) return undefined;
    // A row of a tree also uses its parent.
    if (Object.values(shape.references).some((each) => bareName(each) === table)) return undefined;
    const key = shape.key[0]!;
    if (isPlainInsert(statement)) return shape.generated.includes(key) ? newRow : undefined;
    const { assigns = [] } = statementAccess(statement);
    const changesKey = assigns.some((column) => column.toLowerCase() === key.toLowerCase());
    if (changesKey || sqlWordsOf(statement).startsWith('INSERT', 'REPLACE', 'MERGE'))
      return undefined;
    const value = requiredValueOf(statement, key);
    const isNew = this.#changes
      .get(table)
      ?.some(({ before, after }) => !before && normalKey(String(after?.[key])) === value);
    return isNew ? newRow : value;
  }
}
