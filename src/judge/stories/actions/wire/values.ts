/** The values in a statement and its result, which show what rows and actions it is about. */
import { dialectOf, isServiceCall } from '../../../../core/protocols/registry.ts';
import type { Exchange } from '../../../../core/wire/exchange.ts';
import { nameOf, tablesIn } from '../../../../core/wire/tables.ts';
import { splitTags } from '../../../../core/wire/tags.ts';
import {
  type Dialect,
  memoizeSql,
  sqlTokens,
  type Token,
  unquoted,
} from '../../../../core/wire/tokens.ts';

/** The column is in lower case, or empty if it is not known. */
export type Cell = readonly [column: string, value: string];

export interface Values {
  readonly sent: readonly Cell[];
  /** Those that identify its rows: the equalities after `WHERE`, or what an `INSERT` adds. */
  readonly rows: readonly Cell[];
  readonly returned: readonly Cell[];
}

const cache = new WeakMap<Exchange, Values>();

export function valuesOf(exchange: Exchange): Values {
  if (!cache.has(exchange)) cache.set(exchange, parse(exchange));
  return cache.get(exchange)!;
}

export const hasValue = (cells: readonly Cell[], value: unknown): boolean =>
  cells.some((cell) => cell[1] === String(value));

/** ORMs prefix the columns of a result with their table: `Order_id`. */
export const isColumn = (alias: string, column: string): boolean =>
  column !== '' && (alias === column || alias.endsWith(`_${column}`));

export const wordsIn = (text: string): Cell[] =>
  (text.match(/[\w@.-]+/g) ?? []).map((word) => ['', word]);

function parse({ protocol, text, parameters, result = '' }: Exchange): Values {
  const dialect = dialectOf(protocol);
  if (dialect === undefined) {
    const sent = wordsIn([text, ...parameters].join(' ')).slice(1);
    return { sent, rows: [], returned: wordsIn(result).slice(isServiceCall(protocol) ? 1 : 0) };
  }
  const cellsOf = (slots: readonly Slot[]): Cell[] =>
    slots
      .map(([column, at]): Cell => [column, typeof at === 'string' ? at : (parameters[at] ?? '')])
      .filter(([, literal]) => !/^(NULL|true|false|''|)$/.test(literal))
      .flatMap(([column, literal]) =>
        itemsOf(literal).map((item): Cell => [column.toLowerCase(), item]),
      );
  const { sent, rows } = slotsOf(splitTags(text)[1], dialect);
  const returned = cellsOf(resultCells(result));
  const generated = result.startsWith('INSERT') ? returned : [];
  return { sent: cellsOf(sent), rows: [...cellsOf(rows), ...generated], returned };
}

/** The elements of an array such as `'{1,2}'`, or else the one value. */
const itemsOf = (literal: string): string[] =>
  /^'\{[^:]*$/.test(literal) ? (literal.match(/[^{}'",]+/g) ?? []) : [unquoted(literal)];

/** As they are written: `Order_state` and `'paid'`. */
export const resultCells = (result: string): Cell[] =>
  Array.from(result.matchAll(/\b(\w+)=('[^']*(?:''[^']*)*'|[^,;]*)/g), (cell) => [
    cell[1]!,
    cell[2]!,
  ]);

/** A column with a literal, or with the index of a parameter. */
type Slot = readonly [column: string, value: string | number];

const slotsOf = memoizeSql(slotsIn);

function slotsIn(sql: string, dialect: Dialect): { sent: Slot[]; rows: Slot[] } {
  const [sent, rows]: [Slot[], Slot[]] = [[], []];
  const inserted: string[] = [];
  let clause = '';
  let name = '';
  let column = '';
  let depth = 0;
  let position = 0;
  let marks = 0;
  const tokens = sqlTokens(sql, dialect);
  const columnAt = columnNames(tokens);
  for (const [at, { kind, text, key }] of tokens.entries()) {
    if (kind === 'parameter' || kind === 'string' || kind === 'number') {
      const value =
        kind !== 'parameter' ? text : text === '?' ? marks++ : Number(text.slice(1)) - 1;
      const slot = [clause === 'VALUES' ? (inserted[position] ?? '') : column, value] as const;
      if (clause !== 'LIMIT') sent.push(slot);
      if (slot[0] !== '' && (clause === 'VALUES' || clause === 'WHERE')) rows.push(slot);
    } else if (key === '(') position = depth++ === 0 ? 0 : position;
    else if (key === ')') depth -= 1;
    else if (key === ',') position += Number(depth === 1);
    else if (key === '=' || key === 'IN') column = name;
    else if (/^(INSERT|VALUES|SET|WHERE|LIMIT|RETURNING)$/.test(key)) clause = key;
    else if (clause === 'INSERT' && depth === 1) inserted.push(unquoted(text));
    else if (key !== 'ANY') {
      name = kind === 'sign' ? '' : columnAt(at);
      column = '';
    }
  }
  return { sent, rows };
}

/** The `id` of a joined table is `order_id`, so that it is not taken for that of the main one. */
function columnNames(tokens: readonly Token[]): (at: number) => string {
  const joins = tablesIn(tokens).filter(({ clause }) => clause === 'JOIN');
  const tables = new Map(joins.map(({ name, alias }) => [alias ?? name, name]));
  return (at) => {
    const column = unquoted(tokens[at]!.text);
    const table = at > 1 && tokens[at - 1]!.key === '.' && tables.get(nameOf(tokens[at - 2]!));
    return table && column.toLowerCase() === 'id' ? `${table}_id` : column;
  };
}
