/**
 * Turns changed database rows into facts, which `dsp explore` can compare between executions. A
 * fact is one inserted row, deleted row or updated cell, with its times and other varying values
 * masked, that is, replaced with a placeholder. Which values vary is learned from the references:
 * repeated, undisturbed executions of the subject, the one or two requests under test.
 *
 * Sequences are not reset, so new ids always differ. A mask would hide a row under the wrong
 * parent, so a new id becomes a symbol such as `<new orders 2>`. Its number depends on the content
 * of its row and of the rows that point to it, and not on the order of the inserts. If Ann's order
 * gets id 7 and Bob's 8, and the next time Bob's gets 9 and Ann's 10, Ann's is `<new orders>` and
 * Bob's `<new orders 2>` both times.
 */
import { memoize } from '../../src/core/data/memoize.ts';
import type {
  DigestMasks,
  References,
  Row,
  RowChange,
  TableShape,
} from '../../src/core/model/explore.ts';
import { nounStem, referenceStem } from '../../src/core/text/inflection.ts';
import { anyValue, json, Masks, type Sample, sortedByJson } from './masks.ts';
import { delimitedWords, isBookkeepingColumn, isSessionRow } from './names.ts';
import { symbolOf, unranked } from './symbols.ts';
import { changedColumns } from './changed-columns.ts';

/** An inserted row, a deleted row, or an updated cell. */
export interface RowFact {
  readonly kind: 'insert' | 'delete' | 'update';
  readonly table: string;
  /** Empty for a whole row. */
  readonly column: string;
  /** The table or column, as `explore.ignore` would name it: `orders` or `products.stock`. */
  readonly name: string;
  /** What the fact is about: `new rows of orders` or `products.stock (id = 7)`. */
  readonly label: string;
  /** For an update or a delete, the table and key of the row. */
  readonly row?: string | undefined;
  /** For an update, whether any row of the table would have done, like a free seat. */
  readonly isPooled?: boolean | undefined;
  /** For an update, the old value. */
  readonly before?: unknown;
  readonly value: unknown;
  /** For an update, the new value before masking. A new id is already a symbol. */
  readonly unmasked?: unknown;
  /** The label and the value as one string, for comparing facts. */
  readonly text: string;
  /** It is on the list in `names.ts`, so a difference is a warning at most. */
  readonly isIncidental: boolean;
  /** In a digest, the number of rows that its row stands for. */
  readonly count: number;
}

/** What one changed row amounts to. */
export interface ReadRow {
  readonly facts: readonly RowFact[];
  /** By column, the symbols that a digest must store instead of new ids. */
  readonly symbols: Row | undefined;
}

/** One column of a changed row. */
interface Cell {
  readonly column: string;
  /** `table.column`. */
  readonly path: string;
  /** A new id is a symbol without a number. Nothing else is masked yet, except generated values. */
  readonly value: unknown;
  /** If the value is the id of a new row, that row. */
  readonly target: RowChange | undefined;
}

/**
 * Learns from a subject's references which values vary, and then converts any execution's rows in
 * three steps. `#cellsOf` replaces new ids with symbols, `#ranksOf` numbers the new rows, and
 * `#maskedValueOf` puts those numbers into the symbols and masks what varies.
 */
export class FactReader {
  readonly #references: References;
  /** The tables in which the requests take any suitable row, such as a free seat. */
  readonly #pooledTables: ReadonlySet<string>;
  /** Learned from raw values, and used only to recognise a primary key that gets new ids. */
  readonly #rawValueMasks: Masks;
  /** Learned from cells, in which new ids are already replaced. These mask the facts. */
  readonly #cellMasks: Masks;

  constructor(references: References) {
    this.#references = references;
    this.#pooledTables = pooledTablesOf(references);
    // An iterator, so that only one group's samples are in memory at a time.
    const learn = (samplesOf: (rows: readonly RowChange[]) => Sample[], known?: DigestMasks) =>
      new Masks(
        [...references.alone, ...references.serial]
          .values()
          .map((group) => group.map(({ rows }) => samplesOf(rows))),
        references.isSpaced,
        known,
      );
    // Learning takes two passes, because `#cellsOf` needs the first to recognise new ids.
    this.#rawValueMasks = learn((rows) =>
      rows
        .filter(({ before }) => !before)
        .flatMap(({ table, after = {} }) =>
          (references.tables[table]?.key ?? []).map((name) => [pathOf(table)(name), after[name]]),
        ),
    );
    this.#cellMasks = learn((rows) => {
      const samples: Sample[] = [];
      for (const cells of this.#cellsOf(rows).values())
        for (const { path, value } of cells) samples.push([path, value]);
      return samples;
    }, references.digest);
  }

  get learned(): DigestMasks {
    const { varyingPaths: varying, changingPaths: changing } = this.#cellMasks;
    return { varying, changing, pooled: [...this.#pooledTables] };
  }

  /** The columns, and the keys of JSON in them, whose values are masked because they vary. */
  get varyingPaths(): string[] {
    return this.#cellMasks.varyingPaths;
  }

  /**
   * Converts the changed rows of one execution. A row lacks `before` if it was inserted, and
   * `after` if it was deleted.
   */
  factsOf(rows: readonly RowChange[]): RowFact[] {
    const facts = [...this.read(rows).values()].flatMap((row) => row.facts);
    // The rules count the facts that are not about one cell, so a sample's are repeated.
    return facts.flatMap((fact) =>
      isCellFact(fact) ? fact : Array<RowFact>(fact.count).fill(fact),
    );
  }

  /** Converts each row that is not ignored. A digest will have samples of the `largeTables`. */
  read(rows: readonly RowChange[], largeTables?: ReadonlySet<string>): Map<RowChange, ReadRow> {
    const cells = this.#cellsOf(rows);
    const ranks = this.#ranksOf(cells, largeTables);
    const read = new Map<RowChange, ReadRow>();
    for (const [change, rowCells] of cells) {
      // A sample's own id has no number, which would only tell how many rows sort before it.
      const isSampled = largeTables?.has(change.table) === true;
      const valueOf = (cell: Cell): unknown =>
        isSampled && cell.target === change ? cell.value : this.#maskedValueOf(cell, ranks);
      const pointers = rowCells.filter(
        ({ target }) => target && (isSampled || largeTables?.has(target.table)),
      );
      const symbols = pointers.map((cell) => [cell.column, valueOf(cell)] as const);
      read.set(change, {
        facts: this.#factsOfRow(change, rowCells, valueOf),
        symbols: symbols.length > 0 ? Object.fromEntries(symbols) : undefined,
      });
    }
    return read;
  }

  #factsOfRow(
    change: RowChange,
    cells: readonly Cell[],
    valueOf: (cell: Cell) => unknown,
  ): RowFact[] {
    const { table, before, after } = change;
    if (before === undefined) {
      const values = Object.fromEntries(cells.map((cell) => [cell.column, valueOf(cell)]));
      return [factOf('insert', change, '', `new rows of ${table}`, values)];
    }
    const isPooled = this.#pooledTables.has(table);
    const keyText = isPooled ? anyRow : keyOf(change, this.#references);
    const row = `${table} ${keyText}`;
    if (after === undefined)
      return [factOf('delete', change, '', `deleted rows of ${table}`, keyText, { row })];
    const facts: RowFact[] = [];
    for (const cell of cells) {
      const { column, path } = cell;
      const oldValue = this.#cellMasks.applyToTimes(path, before[column]);
      const newValue = this.#cellMasks.applyToTimes(path, cell.value);
      // Skip a cell in which only the clock moved. Whether it does depends on its resolution.
      if (isSameButForLifetime(oldValue, newValue)) continue;
      const update = { row, isPooled, before: oldValue, unmasked: cell.value };
      facts.push(factOf('update', change, column, `${path} (${keyText})`, valueOf(cell), update));
    }
    return facts;
  }

  /** A cell's value in a fact: masked where it varies, and numbered if it is a new id. */
  #maskedValueOf({ path, value, target }: Cell, ranks: ReadonlyMap<RowChange, number>): unknown {
    // A column that points to a new row in only some repetitions is masked like any other.
    if (target === undefined || this.#cellMasks.has(path))
      return this.#cellMasks.apply(path, value);
    return symbolOf(target.table, ranks.get(target));
  }

  /** The written cells of each row that is not ignored, with new ids replaced. */
  #cellsOf(rows: readonly RowChange[]): Map<RowChange, Cell[]> {
    const { tables, ignore } = this.#references;
    const newRowsById = this.#newRowsById(rows);
    const cellOf = (row: RowChange, column: string, raw: unknown): Cell => {
      const shape = tables[row.table];
      const path = pathOf(row.table)(column);
      // The table whose id this column holds: a foreign key's target, or the row's own table if the
      // column is its primary key.
      const isPrimaryKey = shape?.key.length === 1 && shape.key[0] === column;
      const parent = shape?.references[column] ?? (isPrimaryKey ? row.table : undefined);
      const isParent = (table: string): boolean =>
        parent ? table === parent : isNamedAfter(column, table);
      const candidates =
        newRowsById.size > 0 ? newRowsById.get(typeof raw === 'string' ? raw : json(raw)) : [];
      const target = candidates?.find(({ table }) => isParent(table));
      // Replace what differs in each execution: new ids and generated values.
      let value = raw;
      if (target) value = symbolOf(target.table);
      else if (raw !== null && !row.before && shape?.generated.includes(column)) value = anyValue;
      return { column, path, value, target };
    };
    const ignored = new Set(ignore);
    const cells = new Map<RowChange, Cell[]>();
    for (const row of this.#withKeylessUpdates(rows.filter(({ table }) => !ignored.has(table))))
      cells.set(
        row,
        changedColumns(row)
          .map((column) => cellOf(row, column, row.after![column]))
          .filter(({ path }) => !ignored.has(path)),
      );
    return cells;
  }

  /** The inserted rows whose primary key is one generated column, by the value of that key. */
  #newRowsById(rows: readonly RowChange[]): Map<string, RowChange[]> {
    const shapeOf = ({ table }: RowChange): TableShape | undefined =>
      this.#references.tables[table];
    const hasGeneratedId = (row: RowChange): boolean => {
      const shape = shapeOf(row);
      if (shape?.key.length !== 1) return false;
      const column = shape.key[0]!;
      return shape.generated.includes(column) || this.#rawValueMasks.has(pathOf(row.table)(column));
    };
    const idOf = (row: RowChange): string => {
      const [column] = shapeOf(row)!.key;
      return String(row.after?.[column!]);
    };
    const inserted = rows.filter(({ before }) => !before);
    return Map.groupBy(inserted.filter(hasGeneratedId), idOf);
  }

  /**
   * Rejoins the two halves of an update. In a table without a primary key, an update arrives as a
   * delete and an insert. They are paired only if they are the table's only changes.
   */
  #withKeylessUpdates(rows: readonly RowChange[]): RowChange[] {
    return [...Map.groupBy(rows, ({ table }) => table)].flatMap(([table, changes]) => {
      if (changes.length !== 2 || countOf(changes) !== 2) return changes;
      const before = changes.find((row) => !row.after)?.before;
      const after = changes.find((row) => !row.before)?.after;
      const isKeyless = this.#references.tables[table]?.key.length === 0;
      return isKeyless && before && after ? [{ table, before, after }] : changes;
    });
  }

  /**
   * Numbers the new rows of each table by their content, and by that of the rows that point to
   * them. Rows that cannot be told apart share a number. A row of the `largeTables` needs none
   * unless another row points to it.
   */
  #ranksOf(
    cells: ReadonlyMap<RowChange, readonly Cell[]>,
    largeTables?: ReadonlySet<string>,
  ): Map<RowChange, number> {
    const maskedValuesOf = (row: RowChange): unknown =>
      cells.get(row)?.map(({ path, value }) => this.#cellMasks.apply(path, value));
    // Step 1: list the cells that hold the id of a new row.
    const pointers: { row: RowChange; path: string; target: RowChange }[] = [];
    for (const [row, rowCells] of cells)
      for (const { path, target } of rowCells) {
        const isOwnIdOfSample = target === row && largeTables?.has(row.table) === true;
        if (target && !isOwnIdOfSample && !isSessionRow(row)) pointers.push({ row, path, target });
      }
    // Step 2: give each such new row a signature, which does not depend on ids.
    const targets = Array.from(
      Map.groupBy(pointers, ({ target }) => target),
      ([target, from]) => ({
        target,
        signature: json([
          maskedValuesOf(target),
          sortedByJson(from.map(({ path, row }) => [path, maskedValuesOf(row)])),
        ]),
      }),
    );
    // Step 3: a row's rank is the index of its signature among the sorted ones of its table.
    const ranks = new Map<RowChange, number>();
    for (const tableTargets of Map.groupBy(targets, ({ target }) => target.table).values()) {
      const equal = Map.groupBy(tableTargets, ({ signature }) => signature);
      for (const [rank, signature] of [...equal.keys()].toSorted().entries())
        for (const { target } of equal.get(signature)!) ranks.set(target, rank);
    }
    return ranks;
  }
}

function factOf(
  kind: RowFact['kind'],
  change: RowChange,
  column: string,
  label: string,
  value: unknown,
  { row, isPooled, before, unmasked }: Partial<RowFact> = {},
): RowFact {
  const { table, count = 1 } = change;
  const name = column === '' ? table : pathOf(table)(column);
  const isIncidental = isSessionRow(change) || isBookkeepingColumn(column);
  const text = label + json(value);
  return {
    kind,
    table,
    column,
    name,
    label,
    row,
    isPooled,
    before,
    value,
    unmasked,
    text,
    isIncidental,
    count,
  };
}

/** `table.column`, as one string for all cells. A new string would be hashed at each look-up. */
const pathOf = memoize((table) => memoize((column) => `${table}.${column}`));

const countOf = (rows: readonly RowChange[]): number =>
  rows.reduce((sum, { count = 1 }) => sum + count, 0);

/** Describes the key of an updated or deleted row: `id = 7`. */
function keyOf({ table, before = {} }: RowChange, { tables }: References): string {
  const key = tables[table]?.key ?? [];
  return (key.length > 0 ? key : Object.keys(before))
    .map((column) => `${column} = ${json(before[column])}`)
    .join(', ');
}

/** Stands for the key in a table whose rows are interchangeable. */
const anyRow = 'any row';

/** Whether the fact is about one particular cell. Other facts can only be counted. */
export const isCellFact = ({ kind, isPooled }: RowFact): boolean => kind === 'update' && !isPooled;

/**
 * The tables in which the repetitions of a reference change equally many rows, but not the same
 * ones. `LIMIT 1` without an order does that, because a reset moves the rows that it restores.
 */
function pooledTablesOf(references: References): Set<string> {
  if (references.digest) return new Set(references.digest.pooled);
  const pooled = new Set<string>();
  for (const repetitions of [...references.alone, ...references.serial]) {
    const oldRows = repetitions.map(({ rows }) =>
      Map.groupBy(
        rows.filter(({ before }) => before),
        ({ table }) => table,
      ),
    );
    for (const [table, { length }] of oldRows[0]!) {
      const lists = oldRows.map((rows) => rows.get(table) ?? []);
      if (lists.some((rows) => rows.length !== length)) continue;
      // Comparing the keys by position is much faster than describing them.
      const key = references.tables[table]?.key ?? [];
      const isLikeFirst = ({ before }: RowChange, i: number): boolean =>
        key.length > 0 && key.every((column) => before![column] === lists[0]![i]!.before![column]);
      if (lists.every((rows) => rows.every(isLikeFirst))) continue;
      if (new Set(lists.flat().map((row) => keyOf(row, references))).size > length)
        pooled.add(table);
    }
  }
  return pooled;
}

/**
 * Returns a value's JSON without `originalMaxAge`. express-session derives that field from the
 * clock, so it is off by a millisecond at times.
 */
const withoutLifetime = (value: unknown): string => json(value).replace(/"originalMaxAge":\d+/, '');

const isSameButForLifetime = (a: unknown, b: unknown): boolean =>
  typeof a === 'number' ? a === b : withoutLifetime(a) === withoutLifetime(b);

/** Matches `order_id` with `orders`, for schemas that declare no foreign key. */
const isNamedAfter = (column: string, table: string): boolean =>
  delimitedWords(column).endsWith('_id_') &&
  referenceStem(column) === nounStem(delimitedWords(table));

/** The facts that `others` lacks. Both lists are multisets, so each fact matches only once. */
export function subtractFacts(facts: readonly RowFact[], others: readonly RowFact[]): RowFact[] {
  const unmatched = Map.groupBy(others, ({ text }) => text);
  return facts.filter(({ text }) => unmatched.get(text)?.pop() === undefined);
}

/** The facts that are not bookkeeping. */
export const essential = (facts: readonly RowFact[]): RowFact[] =>
  facts.filter(({ isIncidental }) => !isIncidental);

/** The content of an inserted row, without its bookkeeping columns. */
export function contentOf(fact: RowFact): string {
  if (sampleContents.has(fact)) return sampleContents.get(fact)!;
  const cells = Object.entries(fact.value as Row);
  const content = unranked(cells.filter(([column]) => !isBookkeepingColumn(column)));
  if (fact.count > 1) sampleContents.set(fact, content);
  return content;
}

/** The fact of a sample is repeated for each row that it stands for. */
const sampleContents = new WeakMap<RowFact, string>();
