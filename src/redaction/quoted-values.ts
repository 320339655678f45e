/**
 * Finds where the values in a database's message begin and end. Servers do not escape what they
 * quote, so a value may contain the words that end it: in `Failing row contains (1, a). b, c).`
 * only the last `).` ends the values. In doubt, the longer value is assumed.
 *
 * A message ends with the JSON string that contains it, or else with its line. It continues on the
 * next line if PostgreSQL or Node.js has marked that line as a continuation, or if its end is
 * missing. So in other logs, a value that has the closing words before a line break is hidden only
 * in part.
 *
 * The time is linear: a search stops at the next message, or else consumes what it has scanned.
 */
import { memoize } from '../core/data/memoize.ts';
import { jsonStringFinder } from './json-strings.ts';
import { type MessageForm, messageForms } from './message-forms.ts';

export interface QuotedValues {
  readonly form: MessageForm;
  readonly start: number;
  readonly end: number;
  /** What the form's patterns have captured. */
  readonly groups: Readonly<Record<string, string | undefined>>;
}

/** How far the following lines are searched for the end of a message. */
export const lookaheadCharsMax = 2 ** 14;

const withoutGroups = (pattern: string): string => pattern.replaceAll(/\(\?<\w+>/g, '(?:');
const anyStart = new RegExp(messageForms.map(({ start }) => `(${withoutGroups(start)})`).join('|'));
const allStarts = new RegExp(anyStart, 'g');
const starts = messageForms.map(({ start }) => new RegExp(start, 'y'));
const endPattern = memoize((source) => new RegExp(source, 'g'));

/** Every form starts with a space or a quote in it, which rules out most keys and values fast. */
export const hasDatabaseMessage = (text: string): boolean =>
  /[ "']/.test(text) && anyStart.test(text);

/** `isHarmless` returns true for values that need no hiding, such as those already redacted. */
export function* quotedValues(
  text: string,
  isHarmless: (values: string, form: MessageForm) => boolean,
): Generator<QuotedValues, void> {
  const matches = [...text.matchAll(allStarts)];
  const stringEndAt = jsonStringFinder(text);
  let consumed = 0;
  for (const [i, match] of matches.entries()) {
    if (match.index < consumed) continue;
    // `allStarts` has one group for each form, and only the matching form's group is set. Its
    // pattern is then run again alone, to get the named groups.
    const formIndex = match.indexOf(match[0], 1) - 1;
    const form = messageForms[formIndex]!;
    const pattern = starts[formIndex]!;
    pattern.lastIndex = match.index;
    const groups = { ...pattern.exec(text)!.groups };
    const start = match.index + match[0].length;
    // A bare quote shows that the message has not been escaped.
    const stringEnd = groups['quote'] === '"' ? undefined : stringEndAt(match.index);
    const quote = (groups['quote'] ?? '').replaceAll('\\', '\\\\');
    const findEnd = form.isLiteralList ? endOfLiterals : endOfValues;
    const found = findEnd({
      rest: text.slice(start, stringEnd),
      next: (matches[i + 1]?.index ?? text.length) - start,
      end: form.end === undefined ? undefined : endPattern(form.end.replaceAll('%q', quote)),
      isComplete: (values) => !form.isEndRepeated && isHarmless(values, form),
    });
    consumed = start + found.index;
    yield { form, start, end: consumed, groups: { ...groups, ...found.groups } };
  }
}

interface Search {
  /** The text from the first value on. */
  readonly rest: string;
  /** Where the next message starts in `rest`. */
  readonly next: number;
  readonly end: RegExp | undefined;
  /** Whether the first match of `end` can be trusted, given the values before it. */
  readonly isComplete: (values: string) => boolean;
}

type End = Pick<RegExpExecArray, 'index' | 'groups'>;

/** A string in single or double quotes, which may have lost its end. */
export const stringLiteral = /"(?:[^"\\\n]+|\\.)*"?|'(?:[^'\\\n]+|\\.)*'?/g;
const listPart = new RegExp(String.raw`${stringLiteral.source}|[\s\w.,+-]+`, 'gy');

function endOfLiterals({ rest }: Search): End {
  const last = lastMatch(rest, listPart);
  return { index: last === undefined ? 0 : last.index + last[0].length };
}

/** Tries the message's own line, then the whole line, and then the following lines. */
function endOfValues({ rest, next, end, isComplete }: Search): End {
  if (end === undefined) return { index: firstLine(rest, escapedLineEnd).length };
  const message = rest.slice(0, next);
  const line = firstLine(message);
  const [first] = line.matchAll(end);
  // Accept the first end if no word continues it and the values before it are harmless, for example
  // already hidden. What follows such values is not part of them, even if it has quotes.
  if (first && !/\w/.test(line.charAt(first.index + first[0].length)))
    if (isComplete(line.slice(0, first.index))) return first;
  // In a shortened message, what looks like the end may be part of a value.
  if (line.endsWith('…')) return { index: line.length - 1 };
  const inLine = lastMatch(line, end) ?? lastMatch(line, ellipsis);
  if (inLine) return inLine;
  // Search on past the start of the next message, because a value may itself be a message, as in a
  // table of failed jobs.
  const whole = firstLine(rest);
  const beyond = lastMatch(whole, end) ?? lastMatch(whole, ellipsis);
  if (beyond) return beyond;
  // Finally, find the first later line that has an end, and take its last one.
  const following = message.slice(0, whole.length + lookaheadCharsMax);
  const [later] = following.matchAll(end);
  if (later === undefined) return { index: whole.length };
  const toLineEnd = later.index + firstLine(following.slice(later.index)).length;
  return lastMatch(following.slice(0, toLineEnd), end) ?? later;
}

/**
 * Matches a line break that ends a log entry. A tab after it continues the entry in PostgreSQL's
 * log, unless a Java frame (`at …`) follows. Node.js continues a string with ` +` before it.
 */
const lineEnd = /(?<!['"`] \+|\r)\r?\n(?!\t(?!at ))/;
/** Also matches an escaped `\n` before a stack frame or a `^` marker. */
const escapedLineEnd = new RegExp(String.raw`${lineEnd.source}|(?<!\\)\\n(?= +(?:at |\^))`);
/** dsp ends a shortened message with an ellipsis. */
const ellipsis = /…/g;

function firstLine(text: string, end: RegExp = lineEnd): string {
  const index = text.search(end);
  return index === -1 ? text : text.slice(0, index);
}

function lastMatch(text: string, pattern: RegExp): RegExpExecArray | undefined {
  let last: RegExpExecArray | undefined;
  for (const match of text.matchAll(pattern)) last = match;
  return last;
}
