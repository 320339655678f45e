/**
 * Reads the tables of one SQL database again and again, past all faults, and only what changed.
 *
 * An exploration finds changed rows with triggers. A sweep only queries, because triggers would add
 * writes to the transactions that it tests under load and crashes.
 */
import { isDeepStrictEqual } from 'node:util';
import type { TableColumn, TableQueries } from '../../../wire/protocols/common/contents.ts';
import {
  binaryText,
  type Cells,
  type ItemList,
  type Item,
  itemFrom,
  type TableSchema,
} from './items.ts';

/** Resolves to the rows of the query's last result. */
export type QueryRows = (text: string) => Promise<readonly (readonly unknown[])[]>;

interface KnownTable {
  /** As a query names it. */
  readonly path: string;
  readonly label: string;
  readonly schema: TableSchema;
  readonly columns: readonly TableColumn[];
  digest: string | undefined;
  /** The rows from before the load, by key. Their values are not those of any judged action. */
  readonly initial: Map<string, Cells>;
  /** The current rows that are new or changed, by their text, which spares parsing them again. */
  parsed: Map<string, Item>;
  items: Item[];
}

/** A table is left out if it has more rows than this, or a quarter of them before the load. */
export const tableRowsMax = 200_000;

export class TableReader {
  /** The names of the tables that were left out for their size. */
  readonly tooLarge = new Set<string>();
  readonly #server: string;
  readonly #queries: TableQueries;
  readonly #query: QueryRows;
  readonly #ignored: readonly string[];
  #tables = new Map<string, KnownTable>();

  /** `ignored` has names of tables, and of columns as `table.column`. */
  constructor(server: string, queries: TableQueries, query: QueryRows, ignored: readonly string[]) {
    this.#server = server;
    this.#queries = queries;
    this.#query = query;
    this.#ignored = ignored;
  }

  get collections(): ItemList[] {
    return Array.from(this.#tables.values(), ({ label, schema, items }) => ({
      location: { kind: 'row', server: this.#server, label },
      traits: {},
      items,
      table: schema,
    }));
  }

  /** Remembers the rows that exist before the load. */
  async begin(): Promise<void> {
    await this.#readSchema();
    for (const table of await this.#changedTables())
      for (const cells of await this.#rowsOf(table, tableRowsMax / 4))
        table.initial.set(keyOf(cells, table), cells);
  }

  /** With `withSchema` it also looks for tables that the service has created or dropped. */
  async refresh(withSchema: boolean): Promise<void> {
    if (withSchema) await this.#readSchema();
    for (const table of await this.#changedTables()) {
      const parsed = new Map<string, Item>();
      const items: Item[] = [];
      for (const cells of await this.#rowsOf(table, tableRowsMax)) {
        const text = textOf(cells);
        const initial = table.initial.get(keyOf(cells, table));
        if (initial && textOf(initial) === text) continue;
        const isNew = (column: string): boolean => initial?.[column] !== cells[column];
        const item = table.parsed.get(text) ?? itemFrom(cells, isNew);
        parsed.set(text, item);
        items.push(item);
      }
      Object.assign(table, { parsed, items });
    }
  }

  async #readSchema(): Promise<void> {
    const rows = (await this.#query(this.#queries.columns)).map(catalogRowOf);
    const wanted = rows.filter(
      ({ label, column }) =>
        !this.tooLarge.has(label) &&
        !this.#ignored.includes(label) &&
        !this.#ignored.includes(`${label}.${column}`),
    );
    const tables = new Map<string, KnownTable>();
    for (const [path, columns] of Map.groupBy(wanted, (row) => row.path)) {
      const table = tableOf(this.#server, columns);
      const known = this.#tables.get(path);
      tables.set(path, known && isDeepStrictEqual(known.columns, table.columns) ? known : table);
    }
    this.#tables = tables;
  }

  /** A digest is stored before its rows are read, so a change between the two is seen next time. */
  async #changedTables(): Promise<KnownTable[]> {
    const tables = [...this.#tables.values()];
    if (tables.length === 0) return [];
    const digests = await this.#query(this.#queries.digests(tables.map(({ path }) => path)));
    return tables.filter((table, index) => {
      const before = table.digest;
      table.digest = String(digests[index]?.at(-1));
      // Both kinds of digest are 0 for an empty table.
      return before === undefined ? !/^0( 0)?$/.test(table.digest) : before !== table.digest;
    });
  }

  async #rowsOf(table: KnownTable, rowsMax: number): Promise<Cells[]> {
    const { path, columns, label } = table;
    try {
      const rows = await this.#query(this.#queries.rows(path, columns, rowsMax + 1));
      if (rows.length <= rowsMax) return rows.map((row) => cellsOf(columns, row));
    } catch (error) {
      // The other changed tables were not read either.
      for (const each of this.#tables.values()) each.digest = '';
      throw error;
    }
    this.tooLarge.add(label);
    this.#tables.delete(path);
    return [];
  }
}

function cellsOf(columns: readonly TableColumn[], row: readonly unknown[]): Cells {
  const cells: Record<string, string | null> = {};
  for (const [index, { name, isBinary }] of columns.entries()) {
    const text = stringOf(row[index]);
    cells[name] = isBinary && text ? binaryText(text) : text;
  }
  return cells;
}

// oxlint-disable-next-line typescript/no-base-to-string -- drivers return strings, numbers or bytes
const stringOf = (value: unknown): string | null => (value === null ? null : String(value));

const textOf = (cells: Cells): string => JSON.stringify(Object.values(cells));

const keyOf = (cells: Cells, { schema: { key } }: KnownTable): string =>
  key === undefined ? textOf(cells) : String(cells[key]);

/** See `TableQueries.columns`. */
function catalogRowOf(row: readonly unknown[]) {
  const [path, label, partitions, column, byDefault, isKey, target, isBinary] = row.map(stringOf);
  return {
    path: path!,
    label: label!,
    partitions,
    column: column!,
    byDefault,
    isKey,
    target,
    isBinary,
  };
}

function tableOf(server: string, rows: readonly ReturnType<typeof catalogRowOf>[]): KnownTable {
  const { path, label, partitions } = rows[0]!;
  const references = new Map<string, string>();
  const defaults = new Map<string, string>();
  for (const { column, target, byDefault } of rows) {
    if (target) references.set(column, `${server} ${target}`);
    if (byDefault && byDefault !== 'NULL') defaults.set(column, byDefault);
  }
  const schema = {
    id: `${server} ${path}`,
    names: [label, ...(partitions?.split(',') ?? [])].map((name) => name.toLowerCase()),
    key: rows.find(({ isKey }) => isKey === '1')?.column,
    references,
    defaults,
  };
  return {
    path,
    label,
    schema,
    columns: rows.map(({ column, isBinary }) => ({ name: column, isBinary: isBinary === '1' })),
    digest: undefined,
    initial: new Map(),
    parsed: new Map(),
    items: [],
  };
}
