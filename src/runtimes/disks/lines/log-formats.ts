/** Finds the message in a log line of a common format, without its fields and quoted values. */
import { stripVTControlCharacters } from 'node:util';

/** A line may have been truncated, so the closing quote is optional and JSON is not parsed. */
const quotedText = String.raw`"((?:\\.|[^"\\])*)`;
const jsonField = (names: string): RegExp =>
  new RegExp(String.raw`"[@_]?(?:${names})_?"\s*:\s*${quotedText}`, 'i');
const jsonMessage = jsonField('msg|message');
const jsonEvent = jsonField('event|m|mt');
const logfmtStart = /^[\w.]+=/;
const logfmtMessage = new RegExp(String.raw`(?:^| )(?:msg|message|event)=(?:${quotedText}|(\S+))`);
/** `I1231 10:43:47.455 7 db.go:12] "Compacted" level=1`, of Kubernetes' variant of glog. */
const klogMessage = new RegExp(String.raw`^[IWEF]\d{4} [^\]]*\] ${quotedText}`);

/** Stack traces, and the lines with which PostgreSQL adds to a message. */
const continuation =
  /^\t|^ +(?:at |File ")|^Caused by:|\b(?:DETAIL|HINT|CONTEXT|STATEMENT|QUERY|LOCATION): {2}/;

const timeOfDay = /\d\d:\d\d:\d\d/;
const levelField = /\b_?(?:level|lvl|severity)_?(?:":|=)/;
const headerCharsMax = 80;

/** Whether the line begins with a time or a level, as those of logging libraries do. */
export function hasLogHeader(line: string): boolean {
  const start = line.slice(0, headerCharsMax);
  return timeOfDay.test(start) || levelField.test(start);
}

/**
 * The message field of a structured line, or all of a plain one. Undefined for a line that only
 * continues another, and for JSON without a message.
 */
export function messageOfLine(coloured: string): string | undefined {
  const line = stripVTControlCharacters(coloured);
  if (continuation.test(line)) return undefined;
  if (/^\{\s*"/.test(line)) {
    const message = jsonMessage.exec(line)?.[1] || jsonEvent.exec(line)?.[1];
    return message && unescaped(message);
  }
  if (/^\s/.test(line) && !hasLogHeader(line) && !/^ +[A-Z]{4,5} /.test(line)) return undefined;
  const [, quoted, bare] = (logfmtStart.test(line) ? logfmtMessage : klogMessage).exec(line) ?? [];
  return quoted === undefined ? (bare ?? line) : unescaped(quoted);
}

const escapes: Readonly<Record<string, string>> = { n: '\n', t: ' ', '"': '"', '\\': '\\' };

/** The first line of an escaped string. */
const unescaped = (text: string): string =>
  text
    .replaceAll(/\\(.)/g, (escape, letter: string) => escapes[letter] ?? escape)
    .split('\n', 1)[0]!;

const closers: Readonly<Record<string, string>> = {
  '(': ')',
  '[': ']',
  '{': '}',
  '"': '"',
  "'": "'",
  '`': '`',
  '‘': '’',
  '“': '”',
  '‹': '›',
};

export interface Tokens {
  readonly tokens: readonly string[];
  /** A quote or a bracket is not closed, so its content may continue on the next line. */
  readonly isOpen: boolean;
}

/** Splits at white space, except within quotes and brackets. */
export function splitMessage(message: string): Tokens {
  const tokens: string[] = [];
  const expected: string[] = [];
  let start = 0;
  for (let i = 0; i < message.length; i++) {
    const character = message[i]!;
    const closer = expected.at(-1);
    if (character === '\\') i++;
    else if (character === "'" && isApostrophe(message, i, closer)) continue;
    else if (character === closer) expected.pop();
    else if (closer !== undefined && !')]}'.includes(closer)) continue;
    else if (character in closers) expected.push(closers[character]!);
    else if (closer === undefined && character <= ' ') {
      if (i > start) tokens.push(message.slice(start, i));
      start = i + 1;
    }
  }
  if (start < message.length) tokens.push(message.slice(start));
  return { tokens, isOpen: expected.length > 0 };
}

/** As in `can't` and `peers'`, but not in Python's `b'bytes'`. */
function isApostrophe(text: string, index: number, closer: string | undefined): boolean {
  const followsWord = /(?:\w\w|I)$/.test(text.slice(Math.max(0, index - 2), index));
  return closer === "'" ? /\w/.test(text[index + 1] ?? '') : followsWord;
}
