/**
 * Distinguishes prose around a posted history, such as a title or a Markdown fence, from fragments
 * of a damaged operation. A doubtful line counts as damage, because skipping an operation could
 * change the verdict.
 */
import { shortJson } from './foreign.ts';
import type { HistoryBuilder } from './history-builder.ts';

/** Whether the line cannot be an operation, or a part of one. */
export function isProse(line: string): boolean {
  const text = line.trim();
  if (decoration.test(text)) return true;
  // Prose has a word, and nothing that looks like data or like an omission.
  return /\p{L}{2}/u.test(text) && !dataSyntax.test(text) && !isGap(text) && isBalanced(text);
}

/** Mentions a skipped line, unless it is a fence, a rule, a heading or a comment. */
export function noteProse({ source, log }: HistoryBuilder, text: string, line: number): void {
  if (!decoration.test(text.trim()))
    log.remark(`${source}:${line}: is not an operation and was skipped: ${shortJson(text.trim())}`);
}

/** Whether lines were left out here, by an author (`...`, `[snip]`) or by a disk. */
export const isGap = (text: string): boolean => gap.test(text) || text.includes('\0');

export function isBalanced(text: string): boolean {
  let depth = 0;
  for (const character of text) {
    if ('([{'.includes(character)) depth++;
    else if (')]}'.includes(character) && --depth < 0) return false;
  }
  return depth === 0;
}

/** Markdown's fences, rules and headings, and `//` comments. */
const decoration = /^(?:(?:```+|~~~+) ?[\w-]*$|[-=*_]{3,}$|#+\s|#{2,}$|\/\/)/;

/** A leading ellipsis or word such as `[snip]`, or a phrase such as `lines omitted`. */
const gap =
  /^\W{0,9}(?:\.\.\.|…|(?:snip|omitted|truncated)\b)|\b(?:lines|operations|ops) (?:omitted|skipped|truncated|removed)\b/i;

/** Signs that a line is data rather than prose. */
const dataSyntax = new RegExp(
  [
    // Braces, or a vector that starts with a vector, a keyword or a string.
    /[{}]|\[\s*[[:"]/,
    // An operation's keywords in EDN, then its field names in JSON.
    /(?<!\w):(?:invoke|ok|fail|info|type|process|f|key|value|index|time)\b/,
    /"(?:type|process|f|key|value|index|time)"\s*:/,
    // A line that starts with EDN syntax, or is only a constant.
    /^(?:[:\\]|#[a-z_]|(?:nil|null|true|false)\W*$)/,
    // A process number before a type, as in a log.
    /\d\s+(?::\w|(?:invoke|ok|fail|info)\s)/,
  ]
    .map(({ source }) => source)
    .join('|'),
);
