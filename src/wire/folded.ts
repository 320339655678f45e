/**
 * Shortens (folds) the SQL of ORMs to what a person would have written. Each step blanks some
 * tokens, and `…` marks missing content. No `WHERE` condition and no assignment is ever dropped.
 *
 * A token's `key` is its keyword in upper case, or its sign. `endOf` finds the index at which a
 * clause or a parenthesis ends, and `listAt` splits a comma-separated list into its items.
 */
import { protocolOfRequest } from './protocols/registry.ts';
import { shortened } from '../core/text/visible-text.ts';
import type { Exchange } from '../core/model/exchange.ts';
import { clauses, endOf, joins, listAt, nameOf, tablesIn, type TableUse } from '../sql/tables.ts';
import { keywords, sqlTokens, type Token, unquoted } from '../sql/tokens.ts';

/** A token with the text that is shown for it, which is empty once it is folded away. */
interface Piece extends Token {
  shown: string;
  isSpaced: boolean;
  /** True inside a `WHERE`, where nothing may be dropped. */
  isKept: boolean;
}

/** Column lists, joins, inserted rows and string values are folded if they exceed these lengths. */
const listCharsMax = 44;
const joinsCharsMax = 70;
const rowCharsMax = 110;
const valueCharsMax = 40;

/** Returns a request as one line, with its parameters filled in. */
export function foldedText(sent: Pick<Exchange, 'protocol' | 'text' | 'parameters'>): string {
  const { protocol, text, parameters } = sent;
  const { dialect } = protocolOfRequest(protocol, text);
  const folded = dialect
    ? foldedSql(sqlTokens(text, dialect), parameters) || text
    : [text, ...parameters].join(' ');
  return folded.replaceAll(/[\t\n\r]\s*/g, ' ');
}

export function foldedSql(tokens: readonly Token[], parameters: readonly string[]): string {
  const pieces = piecesOf(tokens, parameters);
  const uses = tablesIn(tokens);
  if (/^(SELECT|INSERT|UPDATE|DELETE|WITH|MERGE|REPLACE|\()$/.test(tokens[0]?.key ?? ''))
    foldAliases(pieces, uses);
  for (const [i, { kind, key, shown }] of pieces.entries())
    if (shown === '' || pieces[i - 1]?.key === '.') continue;
    else if (key === 'SELECT' || key === 'RETURNING') foldColumns(pieces, i + 1);
    else if (key === 'BY' && pieces[i - 1]?.key === 'GROUP') foldColumns(pieces, i + 1);
    else if (kind === 'parameter' && pieces[i + 2]?.key === ':') foldCast(pieces, i + 1);
    else if (key === 'FROM') foldJoins(pieces, i + 1, uses);
    else if (key === 'WHERE') foldParentheses(pieces, i + 1);
  for (const { clause, end } of uses) if (clause === 'INSERT') foldRows(pieces, end);
  return textOf(pieces);
}

/** Makes the pieces: unquotes simple names, fills in parameters, and shortens long strings. */
function piecesOf(tokens: readonly Token[], parameters: readonly string[]): Piece[] {
  let nextParameterIndex = 0;
  let keptUntil = 0;
  return tokens.map(({ kind, text, key, start, isSpaced }, i) => {
    if (key === 'WHERE' && i >= keptUntil) keptUntil = endOf(tokens, i + 1, conditionEnds);
    const isKept = i < keptUntil;
    let shown = kind === 'name' && /^(.)\w+\1$/.test(text) ? unquoted(text) : text;
    if (kind === 'parameter')
      shown = parameters[text === '?' ? nextParameterIndex++ : Number(text.slice(1)) - 1] ?? text;
    if (!isKept && shown[0] === "'" && shown.length > valueCharsMax)
      // The end is kept, because that is where growing lists differ.
      shown = shortened(shown, valueCharsMax - 14) + shown.slice(-14).toWellFormed();
    return { kind, text, key, start, isSpaced, shown, isKept };
  });
}

/** `IS DISTINCT FROM` does not end a condition. */
const conditionEnds = clauses.difference(keywords('FROM'));

/**
 * Joins the pieces with their original spacing, but with no space after `(` or before `,` and `)`.
 */
function textOf(pieces: readonly Piece[]): string {
  let text = '';
  let last = '(';
  let isSpaced = false;
  for (const piece of pieces) {
    isSpaced ||= piece.isSpaced;
    if (piece.shown === '') continue;
    if (isSpaced && last !== '(' && !/^[,)]/.test(piece.shown)) text += ' ';
    text += last = piece.shown;
    isSpaced = last === ',';
  }
  return text;
}

/** Shows `by` in place of all the pieces. */
function replace(pieces: readonly Piece[], by = ''): void {
  for (const [i, piece] of pieces.entries()) piece.shown = i === 0 ? by : '';
}

/** Like `replace`, but leaves the pieces alone if any belongs to a `WHERE`. */
function fold(pieces: readonly Piece[], by: string): void {
  if (!pieces.some(({ isKept }) => isKept)) replace(pieces, by);
}

/** `public.orders o1_0` becomes `orders`, and `o1_0.id` becomes `orders.id`, or just `id`. */
function foldAliases(pieces: readonly Piece[], uses: readonly TableUse[]): void {
  const byName = Map.groupBy(uses, ({ name }) => name);
  const byAlias = Map.groupBy(uses, ({ name, alias }) => alias ?? name);
  const main = uses.filter(({ clause }) => clause !== 'JOIN');
  const mainTable = main.length === 1 ? main[0] : undefined;
  // First drop each table's schema and alias. `qualifiers` maps a dropped alias to the table's
  // name.
  const qualifiers = new Map<string, string>();
  for (const use of uses) {
    const { name, alias = name, start, nameIndex: at, end } = use;
    replace(pieces.slice(start, at));
    // A self-join needs its aliases, and a short alias is easier to read than the table's name.
    const isAmbiguous = byName.get(name)!.length > 1 || byAlias.get(alias)!.length > 1;
    if (uses.length > 1 && (alias.length <= 2 || (isAmbiguous && use !== mainTable))) continue;
    replace(pieces.slice(at + 1, end));
    qualifiers.set(alias, pieces[at]!.shown);
  }
  // Then rewrite each `qualifier.`. It is dropped if it is a schema, or if it names the main table
  // outside of the joins.
  const [joinsStart, joinsEnd] = mainTable
    ? [mainTable.end, endOf(pieces, mainTable.end, clauses)]
    : [0, 0];
  for (const [i, piece] of pieces.entries()) {
    if (pieces[i + 1]?.shown !== '.') continue;
    const isObvious =
      nameOf(piece) === (mainTable?.alias ?? mainTable?.name) &&
      qualifiers.has(nameOf(piece)) &&
      (i < joinsStart || i > joinsEnd);
    const qualifier = isObvious || pieces[i + 3]?.key === '.' ? '' : qualifiers.get(nameOf(piece));
    if (qualifier !== undefined) replace(pieces.slice(i, i + 2), qualifier && `${qualifier}.`);
  }
}

/** A long list keeps its first column, unless that is `created_at`, and its first computed one. */
function foldColumns(pieces: readonly Piece[], start: number): void {
  const items = listAt(pieces, start);
  const isLong = textOf(items.flat()).length > listCharsMax;
  // First drop `AS name`: everywhere in a long list, and otherwise where it repeats the column.
  for (const item of items)
    if (item.at(-2)?.key === 'AS' && (isLong || item.at(-1)!.text === item.at(-3)?.text))
      fold(item.slice(-2), '');
  if (textOf(items.flat()).length <= listCharsMax) return;
  const computed = items.find((item) => item.some(({ key }) => key === '('));
  // Each run of dropped columns becomes one `…`.
  let isFolding = false;
  for (const [i, item] of items.entries()) {
    const isLeading = i === 0 && !/^created_?at$/i.test(textOf(item));
    const stays = isLeading || item === computed || item.some(({ isKept }) => isKept);
    if (!stays) replace(item, isFolding ? '' : i === 0 ? '…' : ', …');
    isFolding = !stays;
  }
}

const plainCast =
  /^: : ((SMALL|BIG)?INT(EGER|\d)?|VARCHAR|TEXT|UUID|BOOLEAN|JSONB?|TIMESTAMP WITH\w* TIME ZONE)\b(?! [([.])/;

/** SQLAlchemy casts every parameter to the type of its column: `$1::INTEGER`. */
function foldCast(pieces: readonly Piece[], start: number): void {
  const next = pieces.slice(start, start + 7);
  const cast = plainCast.exec(next.map(({ key }) => key).join(' '))?.[0];
  if (cast !== undefined) replace(next.slice(0, cast.split(' ').length));
}

const joinEnds = conditionEnds.union(joins).union(keywords(', CONFLICT DUPLICATE'));

/** Folds long joins. A join that compares with a value is a filter, so it stays. */
function foldJoins(pieces: readonly Piece[], from: number, uses: readonly TableUse[]): void {
  const plain: { readonly name: string; readonly join: Piece[] }[] = [];
  for (let end = endOf(pieces, from, joinEnds); joins.has(pieces[end]?.key);) {
    const start = end;
    while (joins.has(pieces[end]?.key)) end++;
    const table = end;
    const name = uses.find((use) => use.start === table)?.name;
    const join = pieces.slice(start, (end = endOf(pieces, end, joinEnds)));
    const filters = join.some(({ kind, isKept }) => isKept || /string|number|parameter/.test(kind));
    if (name !== undefined && !filters) plain.push({ name, join });
  }
  const all = plain.flatMap(({ join }) => join);
  if (textOf(all).length <= joinsCharsMax) return;
  replace(all, plain.length === 1 ? `JOIN ${plain[0]!.name} …` : `… ${plain.length} joins`);
}

const needParentheses = keywords('OR XOR | , SELECT WITH VALUES');

/** `((a = 1) AND (b = 2))` becomes `a = 1 AND b = 2`. */
function foldParentheses(pieces: readonly Piece[], start: number): void {
  const end = endOf(pieces, start, conditionEnds);
  for (let i = start; i < end; i++) {
    if (pieces[i]!.key !== '(') continue;
    const close = endOf(pieces, i + 1);
    const isOperand =
      /^(WHERE|AND|\()$/.test(pieces[i - 1]!.key) &&
      (close + 1 === end || /^(AND|\))$/.test(pieces[close + 1]?.key ?? ''));
    if (isOperand && endOf(pieces, i + 1, needParentheses) === close)
      for (const piece of [pieces[i]!, pieces[close]!]) {
        piece.shown = '';
        piece.isSpaced = true;
      }
    else i = close;
  }
}

/** A long `INSERT` keeps its first row, and of that the shortest values: ids and amounts. */
function foldRows(pieces: readonly Piece[], start: number): void {
  const hasColumns = pieces[start]?.key === '(';
  const keyword = hasColumns ? endOf(pieces, start + 1) + 1 : start;
  if (pieces[keyword]?.key !== 'VALUES') return;
  const firstEnd = endOf(pieces, keyword + 2) + 1;
  let end = firstEnd;
  let rows = 1;
  for (; pieces[end]?.key === ','; rows++) end = endOf(pieces, end + 2) + 1;
  if (textOf(pieces.slice(start, end)).length <= rowCharsMax) return;
  fold(pieces.slice(firstEnd, end), `, … ${rows} rows`);
  const columns = listAt(pieces, start + 1);
  const values = listAt(pieces, keyword + 2);
  if (!hasColumns || columns.length !== values.length) return;
  // Keep the shortest non-empty values that fit, in their order. Each costs 4 characters of
  // separators.
  const names = columns.map(itemText);
  const texts = values.map(itemText);
  let chars = 0;
  const kept = [...texts.keys()]
    .filter((i) => !/^(DEFAULT|NULL|''|'\{\}'|'\[\]')$/i.test(texts[i]!))
    .toSorted((a, b) => texts[a]!.length - texts[b]!.length)
    .filter((i) => (chars += names[i]!.length + texts[i]!.length + 4) <= rowCharsMax)
    .toSorted((a, b) => a - b);
  const list = (all: string[]): string => `(${[...kept.map((i) => all[i]), '…'].join(', ')})`;
  if (kept.length < texts.length)
    fold(pieces.slice(start, firstEnd), `${list(names)} ${pieces[keyword].text} ${list(texts)}`);
}

const itemText = (item: readonly Piece[]): string => textOf(item).replace(/^, /, '');
