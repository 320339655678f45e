/**
 * Keeps a copy of all rows of a MySQL server in memory, so that `dsp explore` can undo changes.
 * Cascades and TRUNCATE fire no triggers, so only a copy can show what they removed.
 *
 * The store (`state.ts`) marks the rows that may have changed. `refresh` reads those again, and
 * adds their differences from the copy to the ledger, the net count of added and removed rows. A
 * row is identified there by its image, its values as one string.
 */
import { Ledger } from '../common/ledger.ts';
import {
  allRows,
  childLinksOf,
  parentTokensOf,
  rowOf,
  select,
  type MysqlTable,
  type Query,
  type StoredRow,
} from './state-sql.ts';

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
    // This is a breadth-first search: iterating a Map also visits the entries that are added
    // meanwhile, and each row is added only once.
    const reached = new Map<StoredRow, MysqlTable>();
    for (const row of this.#rows.get(table)?.get(key) ?? []) reached.set(row, table);
    for (const [parentRow, parentTable] of reached)
      for (const { child, token } of childLinksOf(parentTable, parentRow))
        for (const childKey of this.#childKeys.get(token) ?? []) {
          this.mark(child, childKey);
          for (const childRow of this.#rows.get(child)!.get(childKey)!)
            reached.set(childRow, child);
        }
  }

  /**
   * Marks all tables that a cascading update can reach. It may change keys, so they are scanned.
   */
  markDescendantTables(table: MysqlTable): void {
    const reached = new Set(table.cascadesToChildren);
    for (const { child } of reached) {
      this.mark(child, allRows);
      for (const cascade of child.cascadesToChildren) reached.add(cascade);
    }
  }

  /**
   * Reads the marked rows and records their changes, until none is marked. Refreshing a table marks
   * further rows only when it removes a row from the copy, so the loop cannot run forever.
   */
  async refresh(query: Query): Promise<void> {
    while (this.#marked.size > 0) {
      const [table, markedKeys] = this.#marked.entries().next().value!;
      const isWhole = markedKeys.has(allRows) || markedKeys.size > markedKeysMax;
      const rows = await query<StoredRow>(select(table, isWhole ? [allRows] : [...markedKeys]));
      this.#marked.delete(table);
      const copiedRows = this.#rows.get(table);
      const currentRows = Map.groupBy(rows, ({ rowKey }) => rowKey);
      const readKeys = isWhole ? (copiedRows?.keys() ?? []) : markedKeys;
      // The first read of a table fills the copy, and does not count as a change.
      const isFirstRead = copiedRows === undefined;
      if (isFirstRead) this.#rows.set(table, new Map());
      for (const key of new Set([...readKeys, ...currentRows.keys()]))
        this.#replaceRows(table, key, currentRows.get(key) ?? [], isFirstRead);
    }
  }

  /** Replaces the copy's rows under one key with those that the server has now. */
  #replaceRows(
    table: MysqlTable,
    key: string,
    currentRows: readonly StoredRow[],
    isFirstRead: boolean,
  ): void {
    const copiedRows = this.#rows.get(table)!;
    const isGone = currentRows.length === 0;
    // The deletion may have cascaded.
    if (isGone) this.markDescendants(table, key);
    // Record the old row as removed and the current one as added. Equal rows cancel out.
    for (const row of copiedRows.get(key) ?? []) this.#record(table, row, -1, isFirstRead);
    for (const row of currentRows) this.#record(table, row, 1, isFirstRead);
    if (isGone) copiedRows.delete(key);
    else copiedRows.set(key, currentRows);
  }

  /**
   * Records that a row was added (`count` 1) or removed (-1), in the ledger and in `#childKeys`.
   */
  #record(table: MysqlTable, row: StoredRow, count: number, isFirstRead: boolean): void {
    const { rowKey, image } = row;
    if (!isFirstRead) this.ledger.add({ table, image, count, row: () => rowOf(table, image) });
    for (const token of parentTokensOf(row)) {
      const childKeys = this.#childKeys.get(token) ?? new Set();
      if (count > 0) this.#childKeys.set(token, childKeys.add(rowKey));
      else if (childKeys.delete(rowKey) && childKeys.size === 0) this.#childKeys.delete(token);
    }
  }
}
