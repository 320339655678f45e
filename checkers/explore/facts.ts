/**
 * Turns changed rows into facts that can be compared between executions.
 *
 * Sequences are not reset, so new ids always differ. A mask would hide a row under the wrong
 * parent, so a new id becomes a symbol such as `<new orders 2>`. Its number depends on the content
 * of its row and of the rows that point to it, and not on the order of the inserts.
 */
import type { References, Row, RowChange, Subject } from '../../src/core/model/explore.ts';
import { anyTime, anyValue, json, Masks, type Sample, sorted } from './masks.ts';
import {
  isBookkeepingColumn,
  isBookkeepingTable,
  isMessageTable,
  isSigned,
  wordsOf,
} from './names.ts';

/** An inserted row, a deleted row, or an updated cell. */
export interface Fact {
  readonly kind: 'insert' | 'delete' | 'update';
  readonly table: string;
  /** Empty for a whole row. */
  readonly column: string;
  /** As in `ignore`: `orders` or `products.stock`. */
  readonly name: string;
  /** `new rows of orders` or `products.stock (id = 7)`. */
  readonly label: string;
  readonly before?: unknown;
  readonly value: unknown;
  /** Equal for equal facts. */
  readonly text: string;
  /** Probably bookkeeping, so a difference is a warning at most. */
  readonly isIncidental: boolean;
}

interface Cell {
  readonly column: string;
  readonly path: string;
  readonly value: unknown;
  /** The new row whose id it holds. */
  readonly target: RowChange | undefined;
}

export class FactReader {
  readonly #references: References;
  readonly #mainTables: ReadonlySet<string>;
  /** Includes the columns with new ids, unlike `#masks`. */
  readonly #varying: Masks;
  readonly #masks: Masks;

  constructor(subject: Subject, references: References) {
    this.#references = references;
    this.#mainTables = mainTablesOf(subject, references);
    const learn = (samplesOf: (rows: readonly RowChange[]) => Sample[]): Masks =>
      new Masks(
        [...references.alone, ...references.serial].map((group) =>
          group.map(({ rows }) => samplesOf(rows)),
        ),
      );
    this.#varying = learn((rows) =>
      rows.flatMap((row) => written(row).map(([name, value]) => [`${row.table}.${name}`, value])),
    );
    this.#masks = learn((rows) =>
      [...this.#cellsOf(rows).values()].flat().map(({ path, value }) => [path, value]),
    );
  }

  factsOf(rows: readonly RowChange[]): Fact[] {
    const cells = this.#cellsOf(rows);
    const ranks = this.#ranksOf(cells);
    const valueOf = ({ path, value, target }: Cell): unknown => {
      const rank = target && !this.#masks.has(path) && ranks.get(target);
      return rank ? `<new ${target.table} ${rank + 1}>` : this.#masks.apply(path, value);
    };
    return [...cells].flatMap(([{ table, before, after }, own]) => {
      if (before === undefined) {
        const row = Object.fromEntries(own.map((cell) => [cell.column, valueOf(cell)]));
        return [this.#fact('insert', table, '', `new rows of ${table}`, row)];
      }
      const { key = [], times = [] } = this.#references.tables[table] ?? {};
      const id = (key.length > 0 ? key : Object.keys(before))
        .map((column) => `${column} = ${json(before[column])}`)
        .join(', ');
      if (after === undefined)
        return [this.#fact('delete', table, '', `deleted rows of ${table}`, id)];
      return own.flatMap((cell) => {
        const { column, path } = cell;
        const old = noMasks.apply(
          path,
          before[column] && times.includes(column) ? anyTime : before[column],
        );
        // Whether a time changes at all depends on the clock's resolution.
        if (withoutLifetime(old) === withoutLifetime(noMasks.apply(path, cell.value))) return [];
        const fact = this.#fact('update', table, column, `${path} (${id})`, valueOf(cell));
        return [{ ...fact, before: old }];
      });
    });
  }

  #fact(kind: Fact['kind'], table: string, column: string, label: string, value: unknown): Fact {
    const name = column === '' ? table : `${table}.${column}`;
    const isIncidental = this.#isIncidental(table) || isBookkeepingColumn(column);
    return { kind, table, column, name, label, value, text: label + json(value), isIncidental };
  }

  #isIncidental(table: string): boolean {
    return (isBookkeepingTable(table) || isMessageTable(table)) && !this.#mainTables.has(table);
  }

  #cellsOf(rows: readonly RowChange[]): Map<RowChange, Cell[]> {
    const { tables, ignore } = this.#references;
    const newIds = Map.groupBy(rows, ({ table, before, after }) => {
      const { key = [], generated = [] } = tables[table] ?? {};
      const isNew = generated.includes(key[0]!) || this.#varying.has(`${table}.${key[0]}`);
      return !before && key.length === 1 && isNew ? String(after?.[key[0]!]) : undefined;
    });
    const cellOf = (row: RowChange, column: string, given: unknown): Cell => {
      const shape = tables[row.table];
      const path = `${row.table}.${column}`;
      const parent =
        shape?.references[column] ?? (json(shape?.key) === json([column]) ? row.table : undefined);
      const target = newIds
        .get(typeof given === 'string' ? given : json(given))
        ?.find(({ table }) => (parent ? table === parent : isNamedAfter(column, table)));
      let value = given;
      if (target) value = `<new ${target.table}>`;
      else if (given !== null && shape?.times.includes(column)) value = anyTime;
      else if (given !== null && !row.before && shape?.generated.includes(column)) value = anyValue;
      else if (typeof given === 'string' && given !== '' && isSigned(column)) value = anyValue;
      return { column, path, value, target };
    };
    return new Map(
      this.#withKeylessUpdates(rows.filter(({ table }) => !ignore.includes(table))).map((row) => [
        row,
        written(row)
          .map(([column, value]) => cellOf(row, column, value))
          .filter(({ path }) => !ignore.includes(path)),
      ]),
    );
  }

  /** Without a primary key, an update arrives as a delete and an insert. */
  #withKeylessUpdates(rows: readonly RowChange[]): RowChange[] {
    return [...Map.groupBy(rows, ({ table }) => table)].flatMap(([table, own]) => {
      const before = own.find((row) => !row.after)?.before;
      const after = own.find((row) => !row.before)?.after;
      const isKeyless = this.#references.tables[table]?.key.length === 0;
      return isKeyless && own.length === 2 && before && after ? [{ table, before, after }] : own;
    });
  }

  /** Rows that cannot be told apart share a rank. */
  #ranksOf(cells: ReadonlyMap<RowChange, readonly Cell[]>): Map<RowChange, number> {
    const contentOf = (row: RowChange): unknown =>
      cells.get(row)?.map(({ path, value }) => this.#masks.apply(path, value));
    const pointers = [...cells]
      .filter(([{ table }]) => !this.#isIncidental(table))
      .flatMap(([row, own]) =>
        own.flatMap(({ path, target }) => (target ? [{ row, path, target }] : [])),
      );
    const targets = Array.from(
      Map.groupBy(pointers, ({ target }) => target),
      ([target, from]) => ({
        target,
        signature: json([
          contentOf(target),
          sorted(from.map(({ path, row }) => [path, contentOf(row)])),
        ]),
      }),
    );
    const ranks = new Map<RowChange, number>();
    for (const own of Map.groupBy(targets, ({ target }) => target.table).values()) {
      const equal = Map.groupBy(own, ({ signature }) => signature);
      for (const [rank, signature] of [...equal.keys()].toSorted().entries())
        for (const { target } of equal.get(signature)!) ranks.set(target, rank);
    }
    return ranks;
  }
}

/** The tables that a request is about, whatever their names: `tasks` in a task board. */
function mainTablesOf({ requests }: Subject, { alone }: References): Set<string> {
  const main = requests.flatMap(({ line }, actor) => {
    const tables = (alone[actor]?.[0]?.rows ?? [])
      .filter((row) => !row.after || written(row).some(([name]) => !isBookkeepingColumn(name)))
      .map(({ table }) => table)
      .filter((table) => !isBookkeepingTable(table));
    const isNamed = (table: string): boolean =>
      wordsOf(line).includes(wordsOf(table).split('_').at(-2) ?? '');
    const hasNoOther = !line.startsWith('GET ') && tables.every(isMessageTable);
    return hasNoOther ? tables : tables.filter(isNamed);
  });
  return new Set(main);
}

const noMasks = new Masks([]);

/** express-session derives this field from the clock, so it is off by a millisecond at times. */
const withoutLifetime = (value: unknown): string => json(value).replace(/"originalMaxAge":\d+/, '');

const written = ({ before, after = {} }: RowChange): [string, unknown][] =>
  Object.entries(after).filter(
    ([column, value]) => !before || json(before[column]) !== json(value),
  );

/** `order_id` and `orders`, where no foreign key is declared. */
const isNamedAfter = (column: string, table: string): boolean =>
  wordsOf(column) === wordsOf(table).replace(/s?_$/, '_id_');

/** As multisets. */
export function minus(facts: readonly Fact[], others: readonly Fact[]): Fact[] {
  const unmatched = Map.groupBy(others, ({ text }) => text);
  return facts.filter(({ text }) => unmatched.get(text)?.pop() === undefined);
}

export const essential = (facts: readonly Fact[]): Fact[] =>
  facts.filter(({ isIncidental }) => !isIncidental);

/** An inserted row without the numbers of its symbols, which depend on the other new rows. */
export const contentOf = ({ value }: Fact): string =>
  json(Object.entries(value as Row).filter(([column]) => !isBookkeepingColumn(column))).replaceAll(
    / \d+>"/g,
    '>"',
  );
