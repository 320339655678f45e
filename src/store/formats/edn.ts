/**
 * Reads EDN (https://github.com/edn-format/edn), the notation of Jepsen's histories.
 *
 * Values are converted to JSON: keywords, symbols and characters become strings, vectors, lists and
 * sets become arrays, and a tag is dropped. Sets and the keys of maps are sorted, so that equal
 * ones compare equal. Whole numbers beyond 2^53 become strings of digits, so that different numbers
 * stay different. Brackets must match, and every error names its line: a lenient reader would lose
 * data silently.
 */
import {
  ednSyntaxError,
  isSpace,
  readCharacter,
  readEdnString,
  readToken,
  type Scan,
  tokenEnd,
} from './edn-tokens.ts';
import { copyOfText } from './names.ts';

export type EdnValue =
  | null
  | boolean
  | number
  | string
  | readonly EdnValue[]
  | { readonly [key: string]: EdnValue };

/** Reads the next value; throws a `data` error if it is missing or malformed. */
export function readValue(scan: Scan): EdnValue {
  skipEdnSpace(scan);
  const character = scan.text[scan.at];
  switch (character) {
    case undefined:
      throw ednSyntaxError(scan, 'unexpected end: expected a value');
    case '(':
      return readSequence(scan, ')');
    case '[':
      return readSequence(scan, ']');
    case '{':
      return readMap(scan);
    case '"':
      return readEdnString(scan);
    case '\\':
      return readCharacter(scan);
    case '#':
      return readDispatch(scan);
    case ')':
    case ']':
    case '}':
      throw ednSyntaxError(scan, `unexpected ${character}`);
    default:
      return readToken(scan);
  }
}

const newline = 10;
const hash = 35;
const semicolon = 59;
const underscore = 95;

/** Skips space, commas, line comments, and `#_` with the value that it discards. */
export function skipEdnSpace(scan: Scan): void {
  const { text } = scan;
  for (;;) {
    const code = text.charCodeAt(scan.at);
    if (code === newline) scan.line++;
    if (code === semicolon) {
      const end = text.indexOf('\n', scan.at);
      scan.at = end < 0 ? text.length : end;
    } else if (code === hash && text.charCodeAt(scan.at + 1) === underscore) {
      scan.at += 2;
      nested(scan, readValue);
    } else if (code === hash && scan.at + 1 === text.length) {
      // The next piece of the file may complete a discard, `#_`.
      throw ednSyntaxError(scan, 'expected a set, a tag or a discard after #');
    } else if (isSpace(code)) {
      scan.at++;
    } else {
      return;
    }
  }
}

export function isAtEndOfEdn(scan: Scan): boolean {
  skipEdnSpace(scan);
  return scan.at >= scan.text.length;
}

/** Skips space, and consumes `character` if it comes next. */
export function take(scan: Scan, character: string): boolean {
  skipEdnSpace(scan);
  if (scan.text[scan.at] !== character) return false;
  scan.at++;
  return true;
}

const depthMax = 200;

/** Bounds the nesting, so that no input can exhaust the stack. */
function nested<T>(scan: Scan, read: (scan: Scan) => T): T {
  if (++scan.depth > depthMax)
    throw ednSyntaxError(scan, `values are nested more than ${depthMax} deep`);
  const result = read(scan);
  scan.depth--;
  return result;
}

/**
 * A stack of the items of all unfinished sequences. A finished one is sliced off at its exact size,
 * because an array that grows by `push` reserves too much memory.
 */
const itemStack: EdnValue[] = [];
let itemCount = 0;

function readSequence(scan: Scan, close: string): EdnValue[] {
  const from = scan.line;
  const base = itemCount;
  if (++scan.depth > depthMax)
    throw ednSyntaxError(scan, `values are nested more than ${depthMax} deep`);
  scan.at++;
  try {
    while (!take(scan, close)) {
      if (scan.at >= scan.text.length)
        throw ednSyntaxError(scan, `missing ${close} for the bracket on line ${from}`);
      const item = readValue(scan);
      itemStack[itemCount++] = item;
    }
    scan.depth--;
    return itemStack.slice(base, itemCount);
  } finally {
    itemCount = base;
  }
}

function readMap(scan: Scan): EdnValue {
  const from = scan.line;
  const items = readSequence(scan, '}');
  if (items.length % 2 !== 0)
    throw ednSyntaxError(scan, `the map of line ${from} has a key without a value`);
  const pairs = new Map<string, EdnValue>();
  for (let i = 0; i < items.length; i += 2) {
    const key = keyText(items[i]!);
    if (pairs.has(key))
      throw ednSyntaxError(scan, `the map of line ${from} has the key ${key} twice`);
    pairs.set(key, items[i + 1]!);
  }
  return Object.fromEntries([...pairs].toSorted(([a], [b]) => compareStrings(a, b)));
}

function readSet(scan: Scan): EdnValue {
  const from = scan.line;
  const items = readSequence(scan, '}').map((item) => ({ item, text: JSON.stringify(item) }));
  const sorted = items.toSorted((a, b) =>
    typeof a.item === 'number' && typeof b.item === 'number'
      ? a.item - b.item
      : compareStrings(a.text, b.text),
  );
  const twice = sorted.find(({ text }, i) => text === sorted[i + 1]?.text);
  if (twice !== undefined)
    throw ednSyntaxError(scan, `the set of line ${from} has ${twice.text} twice`);
  return sorted.map(({ item }) => item);
}

const compareStrings = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** A map's key as a string; other values become their JSON. */
export const keyText = (key: EdnValue): string =>
  typeof key === 'string' ? key : JSON.stringify(key);

/** `#{…}` is a set, `#tag value` a tagged value, `##NaN` a number without digits. */
function readDispatch(scan: Scan): EdnValue {
  const printed = readPrinted(scan);
  if (printed !== undefined) return printed;
  const begin = scan.at;
  scan.at++;
  if (scan.text[scan.at] === '{') return readSet(scan);
  const end = tokenEnd(scan.text, scan.at);
  const tag = scan.text.slice(scan.at, end);
  if (tag === '') throw ednSyntaxError(scan, 'expected a set, a tag or a discard after #');
  scan.at = end;
  if (tag.startsWith('#')) return scan.text.slice(begin, end);
  return nested(scan, readValue);
}

/** Reads, as a string, what Clojure prints beyond EDN: a regex, a var or a Java object. */
function readPrinted(scan: Scan): string | undefined {
  const begin = scan.at;
  if (skipMatch(scan, objectWithAddress)) {
    scan.line += scan.text.slice(begin, scan.at).split('\n').length - 1;
    // `readSequence` skips one character as the opening bracket. The match has consumed the real
    // one, so step back onto the last digit of the address, and read the rest up to `]`.
    scan.at--;
    readSequence(scan, ']');
    scan.hasJavaObject = true;
  } else if (skipMatch(scan, objectInAngles)) scan.hasJavaObject = true;
  else if (!skipMatch(scan, patternOrVar)) return undefined;
  return copyOfText(scan.text.slice(begin, scan.at));
}

function skipMatch(scan: Scan, sticky: RegExp): boolean {
  sticky.lastIndex = scan.at;
  if (!sticky.test(scan.text)) return false;
  scan.at = sticky.lastIndex;
  return true;
}

/** The start of `#object[java.net.Socket 0x1f2e "…"]`, up to the end of the address. */
const objectWithAddress = /#object ?\[\s*\S+\s+0x[\da-f]+/y;
/** Clojure before 1.7: `#<Socket n1:2379>`. */
const objectInAngles = /#<(?:[^<>\n]|<[^<>\n]*>){1,10000}>/y;
/** A regex, `#"a+"`, or a var, `#'name`. */
const patternOrVar = /#"(?:[^"\\\n]|\\.){0,10000}"|#'[^\s,()[\]{}";]+/y;
