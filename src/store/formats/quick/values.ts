/**
 * The quick reader's parser for simple values: whole numbers, short strings, keywords, and lists of
 * these. The quick reader is the fast path for EDN and JSON histories. A history's columns store
 * each value as a number (see `numberOfValue`), which this parser returns without building the
 * value.
 *
 * Everything else is `unusual` and left to the complete reader: escapes, decimals, maps, comments,
 * any text that is not ASCII, and whatever is malformed. So this code need not know all rules of a
 * notation, only those of what it accepts.
 */
import { numberOfPlain, type GrowingColumns } from '../../../core/history/entry-columns.ts';
import { addItem, beginList, endList, noValue } from '../../../core/history/lists.ts';
import { isSmall, numberOfSmall, smallMax } from '../../../core/data/numbering.ts';
import { isDelimiter } from '../edn-tokens.ts';
import { hashed, numberOfText, type TextNumbers, textNumbers } from './text-numbers.ts';

/** A position in a buffer. There is a line break at or after it, which stops every loop. */
export interface ByteCursor {
  bytes: Buffer;
  /** A view of `bytes`. */
  view: DataView;
  at: number;
  readonly isJson: boolean;
  readonly columns: GrowingColumns;
  readonly strings: TextNumbers;
  /** The number of null, which most invocations have; `unusual` until it has occurred. */
  nullNumber: number;
}

/** Returned for a value that is not simple. The cursor's position is then unspecified. */
export const unusual = noValue;

/** A cursor that has no bytes until `pointAt` is called. */
export const byteCursor = (columns: GrowingColumns, isJson: boolean): ByteCursor => ({
  bytes: Buffer.alloc(0),
  view: new DataView(new ArrayBuffer(0)),
  at: 0,
  isJson,
  columns,
  strings: textNumbers(columns.numberings.values, true),
  nullNumber: unusual,
});

export function pointAt(cursor: ByteCursor, bytes: Buffer): void {
  cursor.bytes = bytes;
  cursor.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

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

/** Lookup tables of the bytes that the quick reader accepts in strings and in keywords. */
const inText = new Uint8Array(256);
const inKeyword = new Uint8Array(256);
for (let code = codes.space; code < 127; code++) {
  inText[code] = code === codes.quote || code === codes.backslash ? 0 : 1;
  inKeyword[code] = isDelimiter(code) ? 0 : 1;
}

export const isInKeyword = (code: number): boolean => inKeyword[code] === 1;

/** Reads the value at the cursor and moves past it. */
export function readQuickValue(cursor: ByteCursor, depth = 0): number {
  const { bytes, at, columns } = cursor;
  const code = bytes[at]!;
  if (code === codes.openBracket) return depth === depthMax ? unusual : readList(cursor, depth);
  if (code === codes.quote || (code === codes.colon && !cursor.isJson))
    return readQuickWord(cursor, cursor.strings);
  if (code === codes.minus || isDigit(code)) {
    const number = readWholeNumber(cursor);
    if (Number.isNaN(number)) return unusual;
    return isSmall(number)
      ? numberOfSmall(columns.numberings.values, number)
      : numberOfPlain(columns.numberings.values, number);
  }
  return readConstant(cursor);
}

/** `numberOfValue` stores deeper lists in another way. */
const depthMax = 16;

/**
 * Reads a string, or in EDN also a keyword, and returns its number in `table`. Returns `unusual` if
 * it is neither, or has no number. Without a table it is only skipped.
 */
export function readQuickWord(cursor: ByteCursor, table?: TextNumbers): number {
  const { bytes, at } = cursor;
  const isQuoted = bytes[at] === codes.quote;
  if (!isQuoted && (cursor.isJson || bytes[at] !== codes.colon)) return unusual;
  const allowed = isQuoted ? inText : inKeyword;
  let end = at + 1;
  let hash = 0;
  for (; allowed[bytes[end]!] === 1; end++) hash = hashed(hash, bytes[end]!);
  // A string must end at its quote. A keyword must not be empty, or go on with a non-ASCII byte.
  if (isQuoted ? bytes[end] !== codes.quote : end === at + 1 || bytes[end]! > 126) return unusual;
  cursor.at = isQuoted ? end + 1 : end;
  return table === undefined ? 0 : numberOfText(table, bytes, at + 1, end, hash);
}

/** Like `readQuickWord`, for a cursor that is at a quote. */
export function readString(cursor: ByteCursor, table: TextNumbers): number {
  const { bytes } = cursor;
  const from = cursor.at + 1;
  let end = from;
  let hash = 0;
  let code = bytes[end]!;
  for (; inText[code] === 1; code = bytes[++end]!) hash = hashed(hash, code);
  if (code !== codes.quote) return unusual;
  cursor.at = end + 1;
  return numberOfText(table, bytes, from, end, hash);
}

/** Reads a whole number for which `isSmall` holds, without floating point; -1 for anything else. */
export function readSmallNumber(cursor: ByteCursor): number {
  const { bytes, at } = cursor;
  let end = at;
  let number = 0;
  let code = bytes[end]!;
  for (; isDigit(code) && number < smallMax; code = bytes[++end]!)
    number = number * 10 + code - codes.zero;
  const hasLeadingZero = end - at > 1 && bytes[at] === codes.zero;
  if (end === at || number >= smallMax || hasLeadingZero || !endsToken(code)) return -1;
  cursor.at = end;
  return number;
}

/** Reads an exact whole number; NaN for anything else. */
export function readWholeNumber(cursor: ByteCursor): number {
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

/** Longer numbers may not be exact. */
const digitsMax = 15;
const isDigit = (code: number): boolean => code >= codes.zero && code <= codes.zero + 9;

const endsToken = (code: number): boolean =>
  code === codes.space ||
  code === codes.comma ||
  code === codes.closeBrace ||
  code === codes.closeBracket ||
  code === codes.newline;

function readConstant(cursor: ByteCursor): number {
  const { values } = cursor.columns.numberings;
  if (cursor.isJson ? takeWord(cursor, 'null') : takeWord(cursor, 'nil')) {
    if (cursor.nullNumber === unusual) cursor.nullNumber = numberOfPlain(values, null);
    return cursor.nullNumber;
  }
  if (takeWord(cursor, 'true')) return numberOfPlain(values, true);
  return takeWord(cursor, 'false') ? numberOfPlain(values, false) : unusual;
}

export const isConstant = (cursor: ByteCursor): boolean => readConstant(cursor) !== unusual;

function takeWord(cursor: ByteCursor, text: string): boolean {
  const { bytes, at } = cursor;
  for (let i = 0; i < text.length; i++) if (bytes[at + i] !== text.charCodeAt(i)) return false;
  if (!endsToken(bytes[at + text.length]!)) return false;
  cursor.at += text.length;
  return true;
}

function readList(cursor: ByteCursor, depth: number): number {
  cursor.at++;
  const begin = beginList();
  for (let isFirst = true; !closes(cursor, codes.closeBracket, isFirst); isFirst = false) {
    const item = readQuickValue(cursor, depth + 1);
    if (item === unusual) return unusual;
    addItem(item);
  }
  return endList(cursor.columns.lists, begin);
}

/**
 * Moves past the closing bracket and returns true, or to the next item and returns false. If JSON
 * lacks a comma, the cursor moves to the line break, so that reading the next item fails.
 */
export function closes(cursor: ByteCursor, close: number, isFirst: boolean): boolean {
  skipInlineSpace(cursor);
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
  skipInlineSpace(cursor);
  return false;
}

/** Skips space within a line. Commas are space in EDN. */
export function skipInlineSpace(cursor: ByteCursor): void {
  const { bytes, isJson } = cursor;
  let { at } = cursor;
  for (; ; at++) {
    const code = bytes[at];
    if (code === codes.space || (code === codes.comma && !isJson)) continue;
    if (code !== codes.tab && code !== codes.carriageReturn) break;
  }
  cursor.at = at;
}
