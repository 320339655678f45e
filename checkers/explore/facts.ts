/**
 * Turns changed database rows into facts, which `dsp explore` can compare between executions. A
 * fact is one inserted row, deleted row or updated cell, with its times and other varying values
 * masked, that is, replaced with a placeholder. Which values vary is learned from the references:
 * repeated, undisturbed executions of the subject, the one or two requests under test.
 *
 * Sequences are not reset, so new ids always differ. A mask would hide a row under the wrong
 * parent, so a new id becomes a symbol such as `<new orders 2>`. Its number depends on the content
 * of its row and of the rows that point to it, and not on the order of the inserts.
 */
import type {
  References,
  Row,
  RowChange,
  Subject,
  TableShape,
} from '../../src/core/model/explore.ts';
import { anyTime, anyValue, json, Masks, type Sample, sortedByJson } from './masks.ts';
import {
  isBookkeepingColumn,
  isBookkeepingTable,
  isMessageTable,
  isSigned,
  delimitedWords,
} from './names.ts';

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
  /** For an update, the old value. */
  readonly before?: unknown;
  readonly value: unknown;
  /** The label and the value as one string, for comparing facts. */
  readonly text: string;
  /** The name suggests bookkeeping, such as an audit log, so a difference is a warning at most. */
  readonly isIncidental: boolean;
}

/** One column of a changed row. */
interface Cell {
  readonly column: string;
  /** `table.column`. */
  readonly path: string;
  readonly value: unknown;
  /** If the value is the id of a new row, that row. */
  readonly target: RowChange | undefined;
}

/** Learns from a subject's references which values vary, and then converts any execution's rows. */
export class FactReader {
  readonly #references: References;
  readonly #mainTables: ReadonlySet<string>;
  /** Learned from raw values, and used only to recognise a primary key that gets new ids. */
  readonly #rawValueMasks: Masks;
  /** Learned from cells, in which new ids are already replaced. These mask the facts. */
  readonly #cellMasks: Masks;

  constructor(subject: Subject, references: References) {
    this.#references = references;
    this.#mainTables = mainTablesOf(subject, references);
    const learn = (samplesOf: (rows: readonly RowChange[]) => Sample[]): Masks =>
      new Masks(
        [...references.alone, ...references.serial].map((group) =>
          group.map(({ rows }) => samplesOf(rows)),
        ),
      );
    // Learning takes two passes, because `#cellsOf` needs the first to recognise new ids.
    this.#rawValueMasks = learn((rows) =>
      rows.flatMap((row) =>
        writtenColumns(row).map(([name, value]) => [`${row.table}.${name}`, value]),
      ),
    );
    this.#cellMasks = learn((rows) =>
      [...this.#cellsOf(rows).values()].flat().map(({ path, value }) => [path, value]),
    );
  }

  /**
   * Converts the changed rows of one execution. A row lacks `before` if it was inserted, and
   * `after` if it was deleted.
   */
  factsOf(rows: readonly RowChange[]): RowFact[] {
    const cells = this.#cellsOf(rows);
    const ranks = this.#ranksOf(cells);
    const valueOf = (cell: Cell): unknown => this.#maskedValueOf(cell, ranks);
    return [...cells].flatMap(([{ table, before, after }, rowCells]) => {
      if (before === undefined) {
        const row = Object.fromEntries(rowCells.map((cell) => [cell.column, valueOf(cell)]));
        return [this.#fact('insert', table, '', `new rows of ${table}`, row)];
      }
      const { key = [], times = [] } = this.#references.tables[table] ?? {};
      const keyText = (key.length > 0 ? key : Object.keys(before))
        .map((column) => `${column} = ${json(before[column])}`)
        .join(', ');
      if (after === undefined)
        return [this.#fact('delete', table, '', `deleted rows of ${table}`, keyText)];
      return rowCells.flatMap((cell) => {
        const { column, path } = cell;
        const wasTime = times.includes(column) && Boolean(before[column]);
        const oldValue = maskTimes(path, wasTime ? anyTime : before[column]);
        const newValue = maskTimes(path, cell.value);
        // A change of only a time is ignored, because it depends on the clock's resolution.
        if (withoutLifetime(oldValue) === withoutLifetime(newValue)) return [];
        const fact = this.#fact('update', table, column, `${path} (${keyText})`, valueOf(cell));
        return [{ ...fact, before: oldValue }];
      });
    });
  }

  /** A cell's value in a fact: masked where it varies, and numbered if it is a new id. */
  #maskedValueOf({ path, value, target }: Cell, ranks: ReadonlyMap<RowChange, number>): unknown {
    const masked = this.#cellMasks.apply(path, value);
    if (target === undefined || this.#cellMasks.has(path)) return masked;
    const rank = ranks.get(target);
    // An unranked row, and the first of its table, keep the plain symbol `<new orders>`.
    if (rank === undefined || rank === 0) return masked;
    return `<new ${target.table} ${rank + 1}>`;
  }

  #fact(
    kind: RowFact['kind'],
    table: string,
    column: string,
    label: string,
    value: unknown,
  ): RowFact {
    const name = column === '' ? table : `${table}.${column}`;
    const isIncidental = this.#isIncidental(table) || isBookkeepingColumn(column);
    return { kind, table, column, name, label, value, text: label + json(value), isIncidental };
  }

  #isIncidental(table: string): boolean {
    return (isBookkeepingTable(table) || isMessageTable(table)) && !this.#mainTables.has(table);
  }

  /** The written cells of each row that is not ignored, with new ids and times replaced. */
  #cellsOf(rows: readonly RowChange[]): Map<RowChange, Cell[]> {
    const { tables, ignore } = this.#references;
    const newRowsById = this.#newRowsById(rows);
    const cellOf = (row: RowChange, column: string, raw: unknown): Cell => {
      const shape = tables[row.table];
      const path = `${row.table}.${column}`;
      // The table whose id this column holds: a foreign key's target, or the row's own table if the
      // column is its primary key.
      const isPrimaryKey = json(shape?.key) === json([column]);
      const parent = shape?.references[column] ?? (isPrimaryKey ? row.table : undefined);
      const isParent = (table: string): boolean =>
        parent ? table === parent : isNamedAfter(column, table);
      const id = typeof raw === 'string' ? raw : json(raw);
      const target = newRowsById.get(id)?.find(({ table }) => isParent(table));
      // Replace what differs in each execution: new ids, times, generated values and signed tokens.
      let value = raw;
      if (target) value = `<new ${target.table}>`;
      else if (raw !== null && shape?.times.includes(column)) value = anyTime;
      else if (raw !== null && !row.before && shape?.generated.includes(column)) value = anyValue;
      else if (typeof raw === 'string' && raw !== '' && isSigned(column)) value = anyValue;
      return { column, path, value, target };
    };
    return new Map(
      this.#withKeylessUpdates(rows.filter(({ table }) => !ignore.includes(table))).map((row) => [
        row,
        writtenColumns(row)
          .map(([column, value]) => cellOf(row, column, value))
          .filter(({ path }) => !ignore.includes(path)),
      ]),
    );
  }

  /** The inserted rows whose primary key is one generated column, by the value of that key. */
  #newRowsById(rows: readonly RowChange[]): Map<string, RowChange[]> {
    const shapeOf = ({ table }: RowChange): TableShape | undefined =>
      this.#references.tables[table];
    const hasGeneratedId = (row: RowChange): boolean => {
      const shape = shapeOf(row);
      if (shape?.key.length !== 1) return false;
      const column = shape.key[0]!;
      return shape.generated.includes(column) || this.#rawValueMasks.has(`${row.table}.${column}`);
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
      const before = changes.find((row) => !row.after)?.before;
      const after = changes.find((row) => !row.before)?.after;
      const isKeyless = this.#references.tables[table]?.key.length === 0;
      return isKeyless && changes.length === 2 && before && after
        ? [{ table, before, after }]
        : changes;
    });
  }

  /**
   * Numbers the new rows of each table by their content, and by that of the rows that point to
   * them. Rows that cannot be told apart share a number.
   */
  #ranksOf(cells: ReadonlyMap<RowChange, readonly Cell[]>): Map<RowChange, number> {
    const maskedValuesOf = (row: RowChange): unknown =>
      cells.get(row)?.map(({ path, value }) => this.#cellMasks.apply(path, value));
    // Step 1: list the cells that hold the id of a new row.
    const pointers = [...cells]
      .filter(([{ table }]) => !this.#isIncidental(table))
      .flatMap(([row, rowCells]) =>
        rowCells.flatMap(({ path, target }) => (target ? [{ row, path, target }] : [])),
      );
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

/**
 * The tables that a request is about. These never count as bookkeeping, whatever their names:
 * `tasks` is a job queue in most services, but the main table of a task board.
 */
function mainTablesOf({ requests }: Subject, { alone }: References): Set<string> {
  const main = requests.flatMap(({ line }, actor) => {
    // The tables in which the request, sent alone, changes more than bookkeeping.
    const tables = (alone[actor]?.[0]?.rows ?? [])
      .filter(
        (row) => !row.after || writtenColumns(row).some(([name]) => !isBookkeepingColumn(name)),
      )
      .map(({ table }) => table)
      .filter((table) => !isBookkeepingTable(table));
    // Whether the request line has the last word of the table's name: `POST /tasks` names
    // `board_tasks`. `delimitedWords` gives `_board_tasks_`, so that word is at -2.
    const isNamed = (table: string): boolean =>
      delimitedWords(line).includes(delimitedWords(table).split('_').at(-2) ?? '');
    // A writing request that changes only tables like queues or events must be about those.
    const writesOnlyMessages = !line.startsWith('GET ') && tables.every(isMessageTable);
    return writesOnlyMessages ? tables : tables.filter(isNamed);
  });
  return new Set(main);
}

/** `Masks` always hides times, so an instance that has learned nothing hides only those. */
const timeMasks = new Masks([]);

/** Copies the value at `path`, with placeholders for its times. */
export const maskTimes = (path: string, value: unknown): unknown => timeMasks.apply(path, value);

/**
 * Returns a value's JSON without `originalMaxAge`. express-session derives that field from the
 * clock, so it is off by a millisecond at times.
 */
const withoutLifetime = (value: unknown): string => json(value).replace(/"originalMaxAge":\d+/, '');

/**
 * All columns of an inserted row, or the changed columns of an updated one, with their new values.
 */
const writtenColumns = ({ before, after = {} }: RowChange): [string, unknown][] =>
  Object.entries(after).filter(
    ([column, value]) => !before || json(before[column]) !== json(value),
  );

/** Matches `order_id` with `orders`, for schemas that declare no foreign key. */
const isNamedAfter = (column: string, table: string): boolean =>
  delimitedWords(column) === delimitedWords(table).replace(/s?_$/, '_id_');

/** The facts that `others` lacks. Both lists are multisets, so each fact matches only once. */
export function subtractFacts(facts: readonly RowFact[], others: readonly RowFact[]): RowFact[] {
  const unmatched = Map.groupBy(others, ({ text }) => text);
  return facts.filter(({ text }) => unmatched.get(text)?.pop() === undefined);
}

/** The facts that are not bookkeeping. */
export const essential = (facts: readonly RowFact[]): RowFact[] =>
  facts.filter(({ isIncidental }) => !isIncidental);

/**
 * The content of an inserted row, without its bookkeeping columns and without the numbers in its
 * symbols, which depend on the other new rows.
 */
export const contentOf = ({ value }: RowFact): string =>
  json(Object.entries(value as Row).filter(([column]) => !isBookkeepingColumn(column))).replaceAll(
    / \d+>"/g,
    '>"',
  );
