/**
 * Extracts the values from a statement and its result. They show which rows and actions it is
 * about.
 */
import { dialectOf, isServiceCall } from '../../../wire/protocols/registry.ts';
import type { Exchange } from '../../../core/model/exchange.ts';
import { nameOf, tablesIn } from '../../../sql/tables.ts';
import { splitTags } from '../../../sql/tags.ts';
import { type Dialect, memoizeSql, sqlTokens, type Token, unquoted } from '../../../sql/tokens.ts';

/** The column is in lower case, or empty if it is not known. */
export type Cell = readonly [column: string, value: string];

export interface StatementValues {
  readonly sent: readonly Cell[];
  /** The values that identify rows: the equalities after `WHERE`, or what an `INSERT` adds. */
  readonly rows: readonly Cell[];
  readonly returned: readonly Cell[];
}

const cache = new WeakMap<Exchange, StatementValues>();

export function valuesOf(exchange: Exchange): StatementValues {
  if (!cache.has(exchange)) cache.set(exchange, parse(exchange));
  return cache.get(exchange)!;
}

export const hasValue = (cells: readonly Cell[], value: unknown): boolean =>
  cells.some((cell) => cell[1] === String(value));

/** Whether `alias` names the column. ORMs prefix a result's columns with the table: `Order_id`. */
export const isColumn = (alias: string, column: string): boolean =>
  column !== '' && (alias === column || alias.endsWith(`_${column}`));

export const wordsIn = (text: string): Cell[] =>
  (text.match(/[\w@.-]+/g) ?? []).map((word) => ['', word]);

function parse({ protocol, text, parameters, result = '' }: Exchange): StatementValues {
  const dialect = dialectOf(protocol);
  if (dialect === undefined) {
    // This is not SQL, so use the words. The command or method and an HTTP status are dropped.
    const sent = wordsIn([text, ...parameters].join(' ')).slice(1);
    return { sent, rows: [], returned: wordsIn(result).slice(isServiceCall(protocol) ? 1 : 0) };
  }
  const cellsOf = (slots: readonly Slot[]): Cell[] =>
    slots
      .map(([column, source]): Cell => [
        column,
        typeof source === 'string' ? source : (parameters[source] ?? ''),
      ])
      .filter(([, literal]) => !/^(NULL|true|false|''|)$/.test(literal))
      .flatMap(([column, literal]) =>
        itemsOf(literal).map((item): Cell => [column.toLowerCase(), item]),
      );
  const { sent, rows } = slotsOf(splitTags(text)[1], dialect);
  const returned = cellsOf(resultCells(result));
  const generated = result.startsWith('INSERT') ? returned : [];
  return { sent: cellsOf(sent), rows: [...cellsOf(rows), ...generated], returned };
}

/** Returns the elements of an array literal such as `'{1,2}'`, or else the single value. */
const itemsOf = (literal: string): string[] =>
  /^'\{[^:]*$/.test(literal) ? (literal.match(/[^{}'",]+/g) ?? []) : [unquoted(literal)];

/** Splits a result into cells, keeping case and quotes: `Order_state` and `'paid'`. */
export const resultCells = (result: string): Cell[] =>
  Array.from(result.matchAll(/\b(\w+)=('[^']*(?:''[^']*)*'|[^,;]*)/g), (cell) => [
    cell[1]!,
    cell[2]!,
  ]);

/** A column with a literal, or with the index of a parameter. */
type Slot = readonly [column: string, value: string | number];

const slotsOf = memoizeSql(slotsIn);

/**
 * Pairs each value of a statement with its column, in one pass over the tokens. In `VALUES`, the
 * value's position gives the column. Elsewhere the name before `=` or `IN` does.
 */
function slotsIn(sql: string, dialect: Dialect): { sent: Slot[]; rows: Slot[] } {
  const sent: Slot[] = [];
  const rows: Slot[] = [];
  const insertedColumns: string[] = [];
  // The state of the scan: the current clause's keyword, the last name, the column that the next
  // value is compared with or assigned to, and the index within a row of `VALUES`.
  let clause = '';
  let lastName = '';
  let column = '';
  let depth = 0;
  let position = 0;
  let questionMarks = 0;
  const tokens = sqlTokens(sql, dialect);
  const columnAt = columnNames(tokens);
  for (const [index, { kind, text, key }] of tokens.entries()) {
    if (kind === 'parameter' || kind === 'string' || kind === 'number') {
      const value =
        kind !== 'parameter' ? text : text === '?' ? questionMarks++ : Number(text.slice(1)) - 1;
      const slot = [
        clause === 'VALUES' ? (insertedColumns[position] ?? '') : column,
        value,
      ] as const;
      if (clause !== 'LIMIT') sent.push(slot);
      if (slot[0] !== '' && (clause === 'VALUES' || clause === 'WHERE')) rows.push(slot);
    } else if (key === '(') position = depth++ === 0 ? 0 : position;
    else if (key === ')') depth -= 1;
    else if (key === ',') position += Number(depth === 1);
    else if (key === '=' || key === 'IN') column = lastName;
    else if (/^(INSERT|VALUES|SET|WHERE|LIMIT|RETURNING)$/.test(key)) clause = key;
    else if (clause === 'INSERT' && depth === 1) insertedColumns.push(unquoted(text));
    else if (key !== 'ANY') {
      lastName = kind === 'sign' ? '' : columnAt(index);
      column = '';
    }
  }
  return { sent, rows };
}

/**
 * Returns a function that names the column at a token. A joined table's `id` becomes `order_id`, to
 * distinguish it from the main table's.
 */
function columnNames(tokens: readonly Token[]): (at: number) => string {
  const joins = tablesIn(tokens).filter(({ clause }) => clause === 'JOIN');
  const tables = new Map(joins.map(({ name, alias }) => [alias ?? name, name]));
  return (index) => {
    const column = unquoted(tokens[index]!.text);
    const table =
      index > 1 && tokens[index - 1]!.key === '.' && tables.get(nameOf(tokens[index - 2]!));
    return table && column.toLowerCase() === 'id' ? `${table}_id` : column;
  };
}
