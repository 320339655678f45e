/**
 * A copy of MySQL's rows. Cascades and TRUNCATE fire no triggers, so nothing else could tell what
 * they removed. Rows that may have changed are marked, read again, and compared with the copy.
 */
import { Ledger } from '../common/ledger.ts';
import { rowOf, select, type MysqlTable, type Query, type StoredRow } from './state-sql.ts';

/** As a key. It is also the only key of a table that has no primary key. */
export const allRows = '';

export class Mirror {
  readonly ledger = new Ledger<MysqlTable>();
  readonly #rows = new Map<MysqlTable, Map<string, readonly StoredRow[]>>();
  /** The keys of the rows that have this token among their `parents`. */
  readonly #holders = new Map<string, Set<string>>();
  readonly #marked = new Map<MysqlTable, Set<string>>();

  mark(table: MysqlTable, key: string): void {
    this.#marked.set(table, (this.#marked.get(table) ?? new Set<string>()).add(key));
  }

  markDescendants(table: MysqlTable, key: string): void {
    const queue = new Map(
      this.#rows
        .get(table)
        ?.get(key)
        ?.map((row) => [row, table]),
    );
    for (const [row, { children }] of queue)
      for (const [i, { child }] of children.entries())
        for (const holder of this.#holders.get(row.children.split(';')[i]!) ?? []) {
          this.mark(child, holder);
          for (const next of this.#rows.get(child)!.get(holder)!) queue.set(next, child);
        }
  }

  /** A cascading update can give rows new keys, which only a scan finds. */
  markDescendantTables(table: MysqlTable): void {
    const queue = new Set(table.children);
    for (const { child } of queue) {
      this.mark(child, allRows);
      for (const next of child.children) queue.add(next);
    }
  }

  /** The first read of a table does not count as a change. */
  async refresh(query: Query): Promise<void> {
    for (const [table, marked] of this.#marked) {
      const isWhole = marked.has(allRows) || marked.size > 1000;
      const rows = await query<StoredRow>(select(table, isWhole ? [allRows] : [...marked]));
      this.#marked.delete(table);
      const found = Map.groupBy(rows, ({ rowKey }) => rowKey);
      const isFirst = !this.#rows.has(table);
      if (isFirst) this.#rows.set(table, new Map());
      const known = this.#rows.get(table)!;
      for (const key of new Set([...(isWhole ? known.keys() : marked), ...found.keys()])) {
        if (!found.has(key)) this.markDescendants(table, key);
        for (const row of known.get(key) ?? []) this.#count(table, row, -1, isFirst);
        for (const row of found.get(key) ?? []) this.#count(table, row, 1, isFirst);
        if (found.has(key)) known.set(key, found.get(key)!);
        else known.delete(key);
      }
    }
  }

  #count(
    table: MysqlTable,
    { rowKey, image, parents }: StoredRow,
    count: number,
    isFirst: boolean,
  ): void {
    if (!isFirst) this.ledger.add({ table, image, count, row: () => rowOf(table, image) });
    for (const token of parents.split(';').filter(Boolean)) {
      const holders = this.#holders.get(token) ?? new Set();
      if (count > 0) this.#holders.set(token, holders.add(rowKey));
      else if (holders.delete(rowKey) && holders.size === 0) this.#holders.delete(token);
    }
  }
}
