/**
 * Reads histories in JSON, as elle-cli takes them: one array of objects, or a sequence of objects,
 * usually one per line. The fields are those of Jepsen's operations; see `edn-history.ts`.
 */
import stripJsonComments from 'strip-json-comments';
import { comparedFields, hasNameTwice, isTooDeep, parseJsonExactly } from './exact-json.ts';
import { isSpace, type Scan } from './edn-tokens.ts';
import { withLowerCaseFields } from './field-names.ts';
import { errorAtLine, type RawOperation, shortJson } from './foreign.ts';
import type { HistoryBuilder } from './history-builder.ts';
import { readOperations } from './operations.ts';
import type { Pieces } from './pieces.ts';

export const readJsonHistory = (pieces: Pieces, builder: HistoryBuilder): void =>
  readOperations(pieces, builder, {
    opening: /^\[/,
    skipSpace,
    readOperation: readObject,
    begins: /[ \t,]*\{/y,
    quick: { notation: 'json' },
  });

const newline = 10;
const quote = 34;
const slash = 47;
const openBracket = 91;
const backslash = 92;
const closeBracket = 93;
const openBrace = 123;
const closeBrace = 125;

/** A line or block comment. It is sticky, so it matches only at its `lastIndex`. */
const comment = /\/\/[^\n]*|\/\*[^]*?\*\//y;

/** Skips space and comments. */
function skipSpace(scan: Scan): void {
  for (; scan.at < scan.text.length; scan.at++) {
    const code = scan.text.charCodeAt(scan.at);
    if (code === slash) {
      // A slash before a letter starts a path in a title, such as `/tmp/history`, not a comment.
      if (/\w/.test(scan.text[scan.at + 1] ?? '')) return;
      scan.at = commentEnd(scan, scan.at);
    } else if (!isSpace(code)) return;
    else if (code === newline) scan.line++;
  }
}

/** The last character of the comment that begins at `from`. Counts its lines. */
function commentEnd(scan: Scan, from: number): number {
  comment.lastIndex = from;
  const found = comment.exec(scan.text)?.[0];
  if (found === undefined)
    throw errorAtLine(scan.source, scan.line, `is not JSON: ${restOfLine(scan.text, from)}`);
  scan.line += found.split('\n').length - 1;
  return from + found.length - 1;
}

function readObject(scan: Scan): RawOperation {
  const { text, at: from, line, source } = scan;
  if (text[from] !== '{') {
    const found = shortJson(restOfLine(text, from));
    throw errorAtLine(source, line, `expected the object of an operation, found ${found}`);
  }
  skipObject(scan);
  const written = text.slice(from, scan.at);
  // Most operations have nothing that looks like a comment or a trailing comma.
  const isStrict = !/\/[/*]|,\s*[\]}]/.test(written);
  return parseOperation(isStrict ? written : strictJson(written), source, line);
}

/** The library would also take the comma of `[,]` for a trailing one, where a value is missing. */
function strictJson(written: string): string {
  const structure = stripJsonComments(written).replaceAll(/"(?:\\.|[^"\\])*"/g, '""');
  return stripJsonComments(written, { trailingCommas: !/[[{]\s*,/.test(structure) });
}

/** Parses one object; throws a `data` error with file and line. */
export function parseOperation(text: string, source: string, line: number): RawOperation {
  if (isTooDeep(text)) throw errorAtLine(source, line, 'values are nested more than 200 deep');
  let parsed: unknown;
  try {
    parsed = parseJsonExactly(text, comparedFields);
  } catch {
    throw errorAtLine(source, line, `is not JSON: ${text.slice(0, 60)}`);
  }
  if (hasNameTwice(text, parsed))
    throw errorAtLine(source, line, `has a name twice: ${text.slice(0, 60)}`);
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed))
    throw errorAtLine(
      source,
      line,
      `expected the object of an operation, found ${shortJson(parsed)}`,
    );
  return withLowerCaseFields(parsed, (name) =>
    errorAtLine(source, line, `has the name ${name} twice`),
  );
}

/**
 * Moves past the object at the position. Throws if it is not closed before the end of the text, or
 * before a line that begins with `{`, which starts the next operation.
 */
function skipObject(scan: Scan): void {
  const { text, at: from, source, line } = scan;
  let depth = 0;
  for (let end = from; end < text.length; end++) {
    const code = text.charCodeAt(end);
    if (code === quote) end = jsonStringEnd(text, end);
    else if (code === slash) end = commentEnd(scan, end);
    else if (code === openBrace || code === openBracket) depth++;
    else if ((code === closeBrace || code === closeBracket) && --depth === 0) {
      scan.at = end + 1;
      return;
    } else if (code === newline) {
      scan.line++;
      if (text.charCodeAt(end + 1) === openBrace) break;
    }
  }
  throw errorAtLine(source, line, `is not JSON: ${restOfLine(text, from)}`);
}

/** The index of a string's closing quote, or of the line's end: JSON strings do not span lines. */
function jsonStringEnd(text: string, begin: number): number {
  for (let end = begin + 1; end < text.length; end++) {
    const code = text.charCodeAt(end);
    if (code === backslash) end++;
    else if (code === quote) return end;
    else if (code === newline) return end - 1;
  }
  return text.length;
}

const restOfLine = (text: string, from: number): string =>
  text.slice(from, from + 60).split('\n')[0]!;
