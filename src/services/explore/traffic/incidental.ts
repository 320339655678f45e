/**
 * Learns what any request may change in passing, such as a session or the time of the last visit.
 * Such a change makes no request a write, and no two requests neighbours.
 */
import { isSessionRow } from '../../../../checkers/explore/names.ts';
import type { RowChange } from '../../../core/model/explore.ts';
import { changedNames, type DatabaseSchema } from '../footprint.ts';

/**
 * How many of the reading endpoints must make a change. Fewer may be links that really write, such
 * as `close` and `reopen`. A column needs a smaller share, because a time of the last visit is not
 * renewed by each request.
 */
const readersMin = { count: 3, shareForColumn: 1 / 4, shareForTable: 1 / 2 };

export class IncidentalChanges {
  /** By table or `table.column`, the reading endpoints that have changed it. */
  readonly #readers = new Map<string, Set<string>>();
  readonly #allReaders = new Set<string>();
  /** The names that are tables. */
  readonly #tables = new Set<string>();
  readonly #known: readonly string[];

  constructor(known: readonly string[]) {
    this.#known = known;
  }

  learnFromRead(endpoint: string, rows: readonly RowChange[], schema: DatabaseSchema): void {
    this.#allReaders.add(endpoint);
    for (const { table } of rows) this.#tables.add(table);
    for (const name of changedNames(rows, schema))
      this.#readers.set(name, (this.#readers.get(name) ?? new Set<string>()).add(endpoint));
  }

  rename(from: string, to: string): void {
    for (const readers of [this.#allReaders, ...this.#readers.values()])
      if (readers.delete(from)) readers.add(to);
  }

  /** The tables and columns. */
  get names(): string[] {
    const learned = [...this.#readers].filter(([name, { size }]) => {
      const share = this.#tables.has(name) ? readersMin.shareForTable : readersMin.shareForColumn;
      return size >= Math.max(readersMin.count, share * this.#allReaders.size);
    });
    return [...this.#known, ...learned.map(([name]) => name)];
  }

  /** The changes that are what a request is about. */
  significantIn(rows: readonly RowChange[], { tables, ignore }: DatabaseSchema): RowChange[] {
    const schema = { tables, ignore: [...ignore, ...this.names] };
    return rows.filter((row) => !isSessionRow(row) && changedNames([row], schema).length > 0);
  }
}
