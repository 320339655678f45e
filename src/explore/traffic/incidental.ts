/**
 * Learns what any request may change in passing, such as a session or the time of the last visit.
 * Such a change makes no request a write, and no two requests neighbours.
 */
import { isSessionRow } from '../../../checkers/explore/names.ts';
import type { RowChange } from '../../core/model/explore.ts';
import { changedNames, type DatabaseSchema } from '../footprint.ts';

/** Fewer may be links that really write, such as `close` and `reopen`. */
const readingEndpointsMin = 3;

export class IncidentalChanges {
  /** By table or `table.column`, some of the reading endpoints that have changed it. */
  readonly #readers = new Map<string, Set<string>>();
  readonly #known: readonly string[];

  constructor(known: readonly string[]) {
    this.#known = known;
  }

  learnFromRead(endpoint: string, rows: readonly RowChange[], schema: DatabaseSchema): void {
    for (const name of changedNames(rows, schema)) {
      const readers = this.#readers.get(name) ?? new Set();
      if (readers.size < readingEndpointsMin) this.#readers.set(name, readers.add(endpoint));
    }
  }

  /** The tables and columns. */
  get names(): string[] {
    const learned = [...this.#readers].filter(([, { size }]) => size >= readingEndpointsMin);
    return [...this.#known, ...learned.map(([name]) => name)];
  }

  /** The changes that are what a request is about. */
  significantIn(rows: readonly RowChange[], { tables, ignore }: DatabaseSchema): RowChange[] {
    const schema = { tables, ignore: [...ignore, ...this.names] };
    return rows.filter((row) => !isSessionRow(row) && changedNames([row], schema).length > 0);
  }
}
