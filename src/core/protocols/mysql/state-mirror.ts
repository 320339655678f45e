/**
 * Keeps a copy of all rows of a MySQL server in memory. Cascades and TRUNCATE fire no triggers, so
 * only a copy can show what they removed.
 *
 * The store marks the rows that may have changed. `refresh` reads those again, and adds their
 * differences from the copy to the ledger.
 */
import { Ledger } from '../common/ledger.ts';
import { rowOf, select, type MysqlTable, type Query, type StoredRow } from './state-sql.ts';

/** The key that stands for a whole table. All rows of a table without a primary key have it. */
export const allRows = '';

export class Mirror {
  readonly ledger = new Ledger<MysqlTable>();
  /** The copy, by table and primary key. */
  readonly #rows = new Map<MysqlTable, Map<string, readonly StoredRow[]>>();
  /** For each foreign key token (see `StoredRow`), the keys of the child rows that have it. */
  readonly #childKeys = new Map<string, Set<string>>();
  readonly #marked = new Map<MysqlTable, Set<string>>();

  mark(table: MysqlTable, key: string): void {
    this.#marked.set(table, (this.#marked.get(table) ?? new Set<string>()).add(key));
  }

  /** Marks the rows that a cascade from this row would reach, directly or through other rows. */
  markDescendants(table: MysqlTable, key: string): void {
    const queue = new Map(
      this.#rows
        .get(table)
        ?.get(key)
        ?.map((row) => [row, table]),
    );
    for (const [row, { children }] of queue)
      for (const [i, { child }] of children.entries())
        for (const childKey of this.#childKeys.get(row.children.split(';')[i]!) ?? []) {
          this.mark(child, childKey);
          for (const next of this.#rows.get(child)!.get(childKey)!) queue.set(next, child);
        }
  }

  /**
   * Marks all tables that a cascading update can reach. It may change keys, so they are scanned.
   */
  markDescendantTables(table: MysqlTable): void {
    const queue = new Set(table.children);
    for (const { child } of queue) {
      this.mark(child, allRows);
      for (const next of child.children) queue.add(next);
    }
  }

  /** Reads the marked rows and records their changes. A table's first read is not a change. */
  async refresh(query: Query): Promise<void> {
    for (const [table, marked] of this.#marked) {
      const isWhole = marked.has(allRows) || marked.size > 1000;
      const rows = await query<StoredRow>(select(table, isWhole ? [allRows] : [...marked]));
      this.#marked.delete(table);
      const found = Map.groupBy(rows, ({ rowKey }) => rowKey);
      const isFirstRead = !this.#rows.has(table);
      if (isFirstRead) this.#rows.set(table, new Map());
      const known = this.#rows.get(table)!;
      for (const key of new Set([...(isWhole ? known.keys() : marked), ...found.keys()])) {
        if (!found.has(key)) this.markDescendants(table, key);
        for (const row of known.get(key) ?? []) this.#record(table, row, -1, isFirstRead);
        for (const row of found.get(key) ?? []) this.#record(table, row, 1, isFirstRead);
        if (found.has(key)) known.set(key, found.get(key)!);
        else known.delete(key);
      }
    }
  }

  /** Records that a row was added (`count` 1) or removed (-1). */
  #record(
    table: MysqlTable,
    { rowKey, image, parents }: StoredRow,
    count: number,
    isFirstRead: boolean,
  ): void {
    if (!isFirstRead) this.ledger.add({ table, image, count, row: () => rowOf(table, image) });
    for (const token of parents.split(';').filter(Boolean)) {
      const childKeys = this.#childKeys.get(token) ?? new Set();
      if (count > 0) this.#childKeys.set(token, childKeys.add(rowKey));
      else if (childKeys.delete(rowKey) && childKeys.size === 0) this.#childKeys.delete(token);
    }
  }
}
