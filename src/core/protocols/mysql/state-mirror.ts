/**
 * Keeps a copy of all rows of a MySQL server in memory, so that `dsp explore` can undo changes.
 * Cascades and TRUNCATE fire no triggers, so only a copy can show what they removed.
 *
 * The store (`state.ts`) marks the rows that may have changed. `refresh` reads those again, and
 * adds their differences from the copy to the ledger, the net count of added and removed rows. A
 * row is identified there by its image, its values as one string.
 */
import { Ledger } from '../common/ledger.ts';
import { rowOf, select, type MysqlTable, type Query, type StoredRow } from './state-sql.ts';

/** The key that stands for a whole table. All rows of a table without a primary key have it. */
export const allRows = '';
/** With more marked keys than this, a table is read as a whole. */
const markedKeysMax = 1000;

export class Mirror {
  readonly ledger = new Ledger<MysqlTable>();
  /** The copy, by table and primary key. */
  readonly #rows = new Map<MysqlTable, Map<string, readonly StoredRow[]>>();
  /**
   * For each foreign key token, the keys of the child rows that have it. A token is a string that a
   * parent row shares with the rows that refer to it.
   */
  readonly #childKeys = new Map<string, Set<string>>();
  /** By table, the keys of the rows that the next `refresh` must read. */
  readonly #marked = new Map<MysqlTable, Set<string>>();

  mark(table: MysqlTable, key: string): void {
    this.#marked.set(table, (this.#marked.get(table) ?? new Set<string>()).add(key));
  }

  /** Marks the rows that a cascade from this row would reach, directly or through other rows. */
  markDescendants(table: MysqlTable, key: string): void {
    // A breadth-first search over rows and their tables: iterating a Map also visits what is added
    // meanwhile. A row's `children` has one token for each entry of its table's `children`.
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
      const isWhole = marked.has(allRows) || marked.size > markedKeysMax;
      const rows = await query<StoredRow>(select(table, isWhole ? [allRows] : [...marked]));
      this.#marked.delete(table);
      const currentRows = Map.groupBy(rows, ({ rowKey }) => rowKey);
      const isFirstRead = !this.#rows.has(table);
      if (isFirstRead) this.#rows.set(table, new Map());
      const copiedRows = this.#rows.get(table)!;
      for (const key of new Set([
        ...(isWhole ? copiedRows.keys() : marked),
        ...currentRows.keys(),
      ])) {
        // A row that has gone may have cascaded. The outer loop also visits the tables that this
        // marks.
        if (!currentRows.has(key)) this.markDescendants(table, key);
        // Record the old row as removed and the current one as added. Equal rows cancel out.
        for (const row of copiedRows.get(key) ?? []) this.#record(table, row, -1, isFirstRead);
        for (const row of currentRows.get(key) ?? []) this.#record(table, row, 1, isFirstRead);
        if (currentRows.has(key)) copiedRows.set(key, currentRows.get(key)!);
        else copiedRows.delete(key);
      }
    }
  }

  /**
   * Records that a row was added (`count` 1) or removed (-1), in the ledger and in `#childKeys`.
   */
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
