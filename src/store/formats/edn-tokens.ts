/**
 * Reads the tokens of EDN, Clojure's data notation: numbers, names and strings. `internedSlice`
 * returns an interned substring, and `copyOfText` a copy that does not keep the whole input in
 * memory.
 */
import { LineError } from './line-error.ts';
import { copyOfText, internedSlice } from './names.ts';

/** A reader's position in its input. */
export interface Scan {
  text: string;
  /** The offset in `text`. */
  at: number;
  line: number;
  /** The current nesting depth of values. */
  depth: number;
  /** Whether a printed Java object was read. */
  hasJavaObject: boolean;
  readonly source: string;
}

export const scanOf = (text: string, source: string, line = 1): Scan => ({
  text,
  at: 0,
  line,
  depth: 0,
  hasJavaObject: false,
  source,
});

/** A `data` error at the reader's position. */
export const ednSyntaxError = (scan: Scan, problem: string) =>
  new LineError(scan.source, scan.line, problem);

const newline = 10;
const space = 32;
const quote = 34;
const comma = 44;
const minus = 45;
const zero = 48;
const colon = 58;
const backslash = 92;
const byteOrderMark = 0xfeff;

/** Control characters and commas count as space. */
export const isSpace = (code: number): boolean =>
  code <= space || code === comma || code === byteOrderMark;

const delimiters = new Uint8Array(128);
for (let code = 0; code < 128; code++)
  delimiters[code] = isSpace(code) || '()[]{}"\\;'.includes(String.fromCharCode(code)) ? 1 : 0;

/** The end of the token that begins at `from`: the next delimiter. */
export function tokenEnd(text: string, from: number): number {
  let at = from;
  while (at < text.length && !isDelimiter(text.charCodeAt(at))) at++;
  return at;
}

export const isDelimiter = (code: number): boolean =>
  code < 128 ? delimiters[code] === 1 : code === byteOrderMark;

/** A number, keyword, symbol, or one of nil, true and false. */
export function readToken(scan: Scan): null | boolean | number | string {
  const { text, at } = scan;
  const small = readSmall(scan);
  if (small !== undefined) return small;
  const end = tokenEnd(text, at);
  const isKeyword = text.charCodeAt(at) === colon;
  const name = internedSlice(text, isKeyword ? at + 1 : at, end);
  if (end === at) throw ednSyntaxError(scan, `unexpected ${JSON.stringify(text[at])}`);
  scan.at = end;
  if (isKeyword) {
    if (name === '') throw ednSyntaxError(scan, 'expected a name after the colon');
    return name;
  }
  if (name === 'nil') return null;
  if (name === 'true' || name === 'false') return name === 'true';
  return /^[-+]?\.?[0-9]/.test(name) ? numberOf(name, scan) : name;
}

/** Fast path for short whole numbers, without a substring; undefined for anything else. */
function readSmall(scan: Scan): number | undefined {
  const { text } = scan;
  const negative = text.charCodeAt(scan.at) === minus;
  const from = negative ? scan.at + 1 : scan.at;
  let value = 0;
  let at = from;
  for (; at < text.length; at++) {
    const digit = text.charCodeAt(at) - zero;
    if (digit < 0 || digit > 9) break;
    value = value * 10 + digit;
  }
  // Give up on more than 15 digits (which may be inexact), a leading zero, or a suffix.
  if (at === from || at - from > 15) return undefined;
  if (at - from > 1 && text.charCodeAt(from) === zero) return undefined;
  if (at < text.length && !isDelimiter(text.charCodeAt(at))) return undefined;
  scan.at = at;
  return negative ? 0 - value : value;
}

/**
 * Parses a number. An unsafe integer becomes a string of its digits. Ratios and numbers that
 * overflow stay strings as written.
 */
function numberOf(token: string, scan: Scan): number | string {
  // An integer, with an optional `N` for big integers.
  if (/^[-+]?(0|[1-9][0-9]*)N?$/.test(token)) {
    const digits = token.endsWith('N') ? token.slice(0, -1) : token;
    const value = Number(digits);
    return Number.isSafeInteger(value) ? value + 0 : String(BigInt(digits.replace('+', '')));
  }
  // A decimal, with an optional `M` for exact precision.
  if (/^[-+]?(0|[1-9][0-9]*)(\.[0-9]*)?([eE][-+]?[0-9]+)?M?$/.test(token)) {
    const value = Number(token.endsWith('M') ? token.slice(0, -1) : token);
    return Number.isFinite(value) ? value : token;
  }
  // A ratio, such as `1/3`.
  if (/^[-+]?[0-9]+\/[0-9]+$/.test(token)) return token;
  throw ednSyntaxError(scan, `${token} is not a number`);
}

/** Reads a string literal. The position must be at its opening quote. */
export function readEdnString(scan: Scan): string {
  const { text, line: firstLine } = scan;
  const begin = scan.at + 1;
  const parts: string[] = [];
  let uncopiedFrom = begin;
  for (let at = begin; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === newline) scan.line++;
    else if (code === quote) {
      scan.at = at + 1;
      if (parts.length > 0) return parts.join('') + copyOfText(text.slice(uncopiedFrom, at));
      return at - begin < shortMax
        ? internedSlice(text, begin, at)
        : copyOfText(text.slice(begin, at));
    } else if (code === backslash) {
      const escaped = escapeAt(scan, at + 1);
      parts.push(text.slice(uncopiedFrom, at), escaped.text);
      at += escaped.length;
      uncopiedFrom = at + 1;
    }
  }
  scan.line = firstLine;
  throw ednSyntaxError(scan, `the string that begins on line ${firstLine} is not closed`);
}

/** Longer strings seldom repeat, so they are not interned. */
export const shortMax = 24;

/** Decodes the escape whose first character after the backslash is at `at`. */
function escapeAt(scan: Scan, at: number): { text: string; length: number } {
  const character = scan.text[at] ?? '';
  const simple = escapes.get(character);
  if (simple !== undefined) return { text: simple, length: 1 };
  const digits = scan.text.slice(at + 1, at + 5);
  if (character !== 'u' || !/^[0-9a-fA-F]{4}$/.test(digits))
    throw ednSyntaxError(scan, `unknown escape \\${character}`);
  return { text: String.fromCharCode(Number.parseInt(digits, 16)), length: 5 };
}

const escapes: ReadonlyMap<string, string> = new Map([
  ['t', '\t'],
  ['r', '\r'],
  ['n', '\n'],
  ['b', '\b'],
  ['f', '\f'],
  ['\\', '\\'],
  ['"', '"'],
]);

/** A character: `\a`, `\newline`, `\u0041`. */
export function readCharacter(scan: Scan): string {
  const from = scan.at + 1;
  const end = Math.max(tokenEnd(scan.text, from), Math.min(from + 1, scan.text.length));
  const name = internedSlice(scan.text, from, end);
  if (name === '') throw ednSyntaxError(scan, 'expected a character after \\');
  scan.at = end;
  if (/^u[0-9a-fA-F]{4}$/.test(name))
    return String.fromCharCode(Number.parseInt(name.slice(1), 16));
  const named = characterNames.get(name);
  if (named === undefined && !/^.$/su.test(name))
    throw ednSyntaxError(scan, `unknown character \\${name}`);
  return named ?? name;
}

const characterNames: ReadonlyMap<string, string> = new Map([
  ['newline', '\n'],
  ['return', '\r'],
  ['space', ' '],
  ['tab', '\t'],
  ['backspace', '\b'],
  ['formfeed', '\f'],
]);
