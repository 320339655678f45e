/**
 * Reads plain values from bytes: small whole numbers, short texts, keywords, and lists of these.
 * Each becomes the number that `numberOfValue` would give it, without being built.
 *
 * Everything else is `unusual` and left to the complete reader: escapes, decimals, maps, comments,
 * any text that is not ASCII, and whatever is malformed. So this code need not know all rules of a
 * notation, only those of what it accepts.
 */
import { numberOfPlain, type GrowingColumns } from '../../../core/history/entry-columns.ts';
import { addItem, beginList, endList, noValue } from '../../../core/history/lists.ts';
import { isSmall, numberOfSmall } from '../../../core/data/numbering.ts';
import { isDelimiter } from '../edn-tokens.ts';
import { hashed, numberOfText, type TextNumbers } from './text-numbers.ts';

/** A position in bytes that have a line break at or after it, which stops every loop. */
export interface Cursor {
  bytes: Buffer;
  /** On the same bytes. */
  view: DataView;
  at: number;
  readonly isJson: boolean;
  readonly columns: GrowingColumns;
  readonly texts: TextNumbers;
}

/** The value is not plain, and the position undefined. */
export const unusual = noValue;

export const codes = {
  tab: 9,
  newline: 10,
  carriageReturn: 13,
  space: 32,
  quote: 34,
  hash: 35,
  comma: 44,
  minus: 45,
  zero: 48,
  colon: 58,
  openBracket: 91,
  backslash: 92,
  closeBracket: 93,
  openBrace: 123,
  closeBrace: 125,
};

/** Bytes that texts and keywords may have here. */
const inText = new Uint8Array(256);
const inKeyword = new Uint8Array(256);
for (let code = codes.space; code < 127; code++) {
  inText[code] = code === codes.quote || code === codes.backslash ? 0 : 1;
  inKeyword[code] = isDelimiter(code) ? 0 : 1;
}

export const isInKeyword = (code: number): boolean => inKeyword[code] === 1;

/** Reads the value at the cursor and moves behind it. */
export function valueHere(cursor: Cursor, depth = 0): number {
  const { bytes, at, columns } = cursor;
  const code = bytes[at]!;
  if (code === codes.openBracket) return depth === depthMax ? unusual : listHere(cursor, depth);
  if (code === codes.quote || (code === codes.colon && !cursor.isJson))
    return wordHere(cursor, cursor.texts);
  if (code === codes.minus || isDigit(code)) {
    const number = wholeNumber(cursor);
    if (Number.isNaN(number)) return unusual;
    return isSmall(number)
      ? numberOfSmall(columns.numberings.values, number)
      : numberOfPlain(columns.numberings.values, number);
  }
  return constantHere(cursor);
}

/** `numberOfValue` stores deeper lists in another way. */
const depthMax = 16;

/**
 * Reads a text, in EDN also a keyword; `unusual` if it is neither, or the table has no number.
 * Without a table it is only passed over.
 */
export function wordHere(cursor: Cursor, table?: TextNumbers): number {
  const { bytes, at } = cursor;
  const isQuoted = bytes[at] === codes.quote;
  if (!isQuoted && (cursor.isJson || bytes[at] !== codes.colon)) return unusual;
  const allowed = isQuoted ? inText : inKeyword;
  let end = at + 1;
  let hash = 0;
  for (; allowed[bytes[end]!] === 1; end++) hash = hashed(hash, bytes[end]!);
  if (isQuoted ? bytes[end] !== codes.quote : end === at + 1 || bytes[end]! > 126) return unusual;
  cursor.at = isQuoted ? end + 1 : end;
  return table === undefined ? 0 : numberOfText(table, bytes, at + 1, end, hash);
}

/** Reads an exact whole number; NaN for anything else. */
export function wholeNumber(cursor: Cursor): number {
  const { bytes, at } = cursor;
  const isNegative = bytes[at] === codes.minus;
  const from = isNegative ? at + 1 : at;
  let end = from;
  let number = 0;
  for (; isDigit(bytes[end]!); end++) number = number * 10 + bytes[end]! - codes.zero;
  const digits = end - from;
  if (digits === 0 || digits > digitsMax || !endsToken(bytes[end]!)) return Number.NaN;
  // No leading zeros, and no -0.
  if (bytes[from] === codes.zero && (digits > 1 || isNegative)) return Number.NaN;
  cursor.at = end;
  return isNegative ? -number : number;
}

const digitsMax = 15;
const isDigit = (code: number): boolean => code >= codes.zero && code <= codes.zero + 9;

const endsToken = (code: number): boolean =>
  code === codes.space ||
  code === codes.comma ||
  code === codes.closeBrace ||
  code === codes.closeBracket ||
  code === codes.newline;

function constantHere(cursor: Cursor): number {
  const { values } = cursor.columns.numberings;
  if (takesWord(cursor, cursor.isJson ? 'null' : 'nil')) return numberOfPlain(values, null);
  if (takesWord(cursor, 'true')) return numberOfPlain(values, true);
  return takesWord(cursor, 'false') ? numberOfPlain(values, false) : unusual;
}

export const isConstant = (cursor: Cursor): boolean => constantHere(cursor) !== unusual;

function takesWord(cursor: Cursor, text: string): boolean {
  const { bytes, at } = cursor;
  for (let i = 0; i < text.length; i++) if (bytes[at + i] !== text.charCodeAt(i)) return false;
  if (!endsToken(bytes[at + text.length]!)) return false;
  cursor.at += text.length;
  return true;
}

function listHere(cursor: Cursor, depth: number): number {
  cursor.at++;
  const begin = beginList();
  for (let isFirst = true; !closes(cursor, codes.closeBracket, isFirst); isFirst = false) {
    const item = valueHere(cursor, depth + 1);
    if (item === unusual) return unusual;
    addItem(item);
  }
  return endList(cursor.columns.lists, begin);
}

/**
 * Moves to the next item, or behind the closing bracket, and then returns true. Where JSON lacks a
 * comma, the cursor moves to a place where no item can be read.
 */
export function closes(cursor: Cursor, close: number, isFirst: boolean): boolean {
  skipSpace(cursor);
  const { bytes, at, isJson } = cursor;
  if (bytes[at] === close) {
    cursor.at++;
    return true;
  }
  if (!isJson || isFirst) return false;
  if (bytes[at] !== codes.comma) {
    cursor.at = bytes.indexOf(codes.newline, at);
    return false;
  }
  cursor.at++;
  skipSpace(cursor);
  return false;
}

/** Within a line; commas are space in EDN. */
export function skipSpace(cursor: Cursor): void {
  const { bytes, isJson } = cursor;
  let { at } = cursor;
  for (; ; at++) {
    const code = bytes[at];
    if (code === codes.space || (code === codes.comma && !isJson)) continue;
    if (code !== codes.tab && code !== codes.carriageReturn) break;
  }
  cursor.at = at;
}
