/**
 * Estimates which earlier requests each one needs, so that a regression test can leave out the
 * others. `dsp shrink` runs the result, and takes all earlier writes if the estimate was too small.
 */
import { LRUCache } from 'lru-cache';
import { bareName } from '../../../../checkers/explore/names.ts';
import type { RowChange } from '../../../core/model/explore.ts';
import type { TrafficRequest } from '../../traffic/messages.ts';
import { isNumericId } from '../../traffic/response-values.ts';
import { slotsOf } from '../../traffic/slots.ts';
import type { DatabaseSchema } from '../footprint.ts';
import { parentIdsOf, rowIdOf } from './rows.ts';

interface NeedyStep {
  readonly index: number;
  readonly request: TrafficRequest;
  readonly rows: readonly RowChange[];
  /** The steps whose responses gave it values. */
  readonly sources: readonly number[];
  /** Bare names. */
  readonly tablesRead: ReadonlySet<string>;
}

interface Write {
  readonly index: number;
  readonly needs: ReadonlySet<number>;
  readonly tables: ReadonlySet<string>;
}

const writesKeptMax = 300;
/** Many objects share a title or a description, and none refers to another by that. */
const prose = /title|subject|body|desc|content|text|comment|note/i;

export class StepNeeds {
  /** By the id of a row, or by a name that a client chose, the step that last wrote it. */
  readonly #writers = new LRUCache<string, number>({ max: 20_000 });
  readonly #writes: Write[] = [];

  add(
    { index, request, rows, sources, tablesRead }: NeedyStep,
    { tables }: DatabaseSchema,
  ): number[] {
    const names = slotsOf(request)
      .filter(({ name, part }) => part === 'path' || !prose.test(name))
      .map(({ value }) => value)
      .filter((value) => !isNumericId(value) && value.length < 200);
    const used = [
      ...names.map((name) => `name ${name}`),
      ...rows.flatMap((row) => parentIdsOf(row, tables).concat(rowIdOf(row, tables))),
    ];
    const needs = new Set([...sources, ...used.flatMap((id) => this.#writers.get(id) ?? [])]);
    // A write that joins two of these, as a membership joins a user and a project, may be read
    // here.
    const joins = this.#writes.filter(
      (write) =>
        write.needs.intersection(needs).size > 1 && !write.tables.isDisjointFrom(tablesRead),
    );

    const inserted = rows.filter(({ before }) => !before);
    const stored = new Set(inserted.flatMap(({ after }) => Object.values(after!)));
    for (const name of names)
      if (stored.has(name) && this.#writers.get(`name ${name}`) === undefined)
        this.#writers.set(`name ${name}`, index);
    for (const row of rows) this.#writers.set(rowIdOf(row, tables), index);
    if (rows.length > 0)
      this.#writes.push({
        index,
        needs,
        tables: new Set(rows.map(({ table }) => bareName(table))),
      });
    if (this.#writes.length > writesKeptMax) this.#writes.shift();
    return [...needs, ...joins.map((write) => write.index)];
  }
}
