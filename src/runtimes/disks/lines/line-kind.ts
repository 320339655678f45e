/**
 * Reduces a log line to its kind: the first constant words of its message, as a slug.
 *
 *   10:S 31 Dec 2026 16:52:57.753 * Removing the history file appendonly.aof.1.base.rdb
 *   removing-history-file
 *
 * A kind depends on its line alone, and not on what was logged before, so all nodes and runs agree
 * on it. Users name kinds in options, so a change here outdates their commands. Unlike the title of
 * a crash (`messageTitle`), a kind omits the cause of an error and everything in quotes.
 */
import { memoize } from '../../../core/data/memoize.ts';
import { messageOfLine, splitMessage } from './log-formats.ts';

const wordsMax = 6;
const wordCharsMax = 24;
const slugCharsMax = 60;
/** A level that comes later than this is part of the message. */
const headerTokensMax = 8;

const setOf = (words: string): ReadonlySet<string> => new Set(words.trim().split(/\s+/));

const levels = 'TRACE|DEBUG|INFO|NOTICE|NOTE|LOG|WARN|WARNING|ERROR|FATAL|PANIC|DBG|INF|WRN|ERR';
const upperCaseLevel = new RegExp(`^(?:${levels}):?$`);
const bracketedLevel = new RegExp(String.raw`^\[ ?(?:${levels}|SYSTEM) *\]:?$`, 'i');
/** Python's default format is `INFO:logger:message`. */
const pythonHeader = new RegExp(String.raw`^(?:${levels}):[\w.]+:`);
const calendarWord =
  /^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|[AP]M),?$/;
const timeZone = /^(?:UTC|MSK|[A-Z]{2,3}T)$/;

const leadingNoise = setOf('trace debug inf info notice warn warning main');
/** Articles, and words that vary with a value. */
const noise = setOf(`
  an the true false null nil none undefined localhost ns us ms sec secs second seconds byte bytes
  kb mb gb kib mib gib`);
/** These make no sense at the end of a slug, once their value has gone. */
const connectives = setOf('and as at by for from in into is of on or since than to via was with');
/** The word after one of these is likely to be a user's. */
const beforeValue = setOf(`
  key value user username password passphrase secret token name named topic queue table bucket
  collection tenant account customer`);
/** After one of these, a colon is followed by a cause or by a user's text. */
const beforeFreeText = setOf(`
  failed failure error exception cannot cant unable not statement execute query command request
  message body payload data got received`);

/** Returns undefined for a line without a message. */
export type LineClassifier = (line: string) => string | undefined;

/** `nodeNames`, in lower case, count as values. */
export function lineClassifier(nodeNames?: ReadonlySet<string>): LineClassifier {
  const slugOf = memoize((message) => slugOfMessage(message, nodeNames));
  return (line) => {
    const message = messageOfLine(line);
    return message === undefined ? undefined : slugOf(withZeros(message));
  };
}

/**
 * Most messages differ from an earlier one only in numbers and hashes, which no kind contains.
 * Short numbers keep their length, by which a time of day is recognised.
 */
const withZeros = (message: string): string =>
  message.replaceAll(/[a-f]{0,8}\d[\da-f]{2,}/g, '000').replaceAll(/[1-9]/g, '0');

function slugOfMessage(message: string, nodeNames?: ReadonlySet<string>): string | undefined {
  const tokens = withoutHeader(splitMessage(message.replace(pythonHeader, '')).tokens);
  const words: string[] = [];
  let isValueNext = false;
  for (const [i, token] of tokens.entries()) {
    const isFirst = words.length === 0;
    // A leading tag such as `[snapshot]` may be all that tells `started` from `started`.
    const word = wordOf(isFirst ? token.replace(/^\[([\w-]+)\]/, '$1') : token);
    const isKept =
      word !== undefined &&
      !isValueNext &&
      !noise.has(word) &&
      !nodeNames?.has(word) &&
      !(isFirst && leadingNoise.has(word));
    if (isKept) words.push(word);
    isValueNext = token === '=' || beforeValue.has(word ?? '') || (isValueNext && word === 'is');
    if (words.length === wordsMax || endsMessage(words, token, tokens.slice(i + 1, i + 3))) break;
  }
  while (words.join('-').length > slugCharsMax || connectives.has(words.at(-1) ?? '')) words.pop();
  const slug = words.join('-');
  // `Error: …` names no step of the program, so no fault could be led there again.
  return slug === '' || /^\w*(?:error|exception)$/.test(slug) ? undefined : slug;
}

/** Drops dates, and all up to the level: the thread, or PostgreSQL's user and database. */
function withoutHeader(tokens: readonly string[]): readonly string[] {
  const level = tokens
    .slice(0, Math.min(headerTokensMax, tokens.length - 1))
    .findIndex((token) => upperCaseLevel.test(token) || bracketedLevel.test(token));
  const isZone = (token: string, i: number): boolean =>
    timeZone.test(token) && /:\d\d:/.test(tokens[i - 1] ?? '');
  return tokens.filter((token, i) => i > level && !calendarWord.test(token) && !isZone(token, i));
}

/** `saved`, `WAL`, `gRPC` or `MsgVoteResp`. Few random ids have their capitals like that. */
const wordPart = /^(?:[a-z]*|[A-Z]{1,4})(?:[A-Z][a-z]+)*[A-Z]*s?$/;
const hexadecimal = /^[a-f]{6,}$/i;

/** Undefined for a value: a token with a digit, a path, an address, or anything in quotes. */
function wordOf(token: string): string | undefined {
  const [, word] = /^([a-z]+(?:[-_'][a-z]+)*)[.,:;!?…]*$/i.exec(token) ?? [];
  if (word === undefined || word.length < 2 || word.length > wordCharsMax) return undefined;
  const parts = word.replaceAll("'", '').split(/[-_]/);
  const isWord = parts.every((part) => wordPart.test(part) && !hexadecimal.test(part));
  return isWord ? parts.join('-').toLowerCase() : undefined;
}

const progressWord = /^(?:.{3,}(?:ed|ing)|begin|start|end|done|complete)$/;

/** Whether the constant part of the message ends with `token`. `next` are the two after it. */
function endsMessage(words: readonly string[], token: string, next: readonly string[]): boolean {
  if (/^[\w.:-]*=/.test(token)) return words.length >= 2;
  if (/[.;!]$/.test(token)) return words.length >= 3;
  if (!token.endsWith(':')) return false;
  if (words.some((word) => beforeFreeText.has(word) || beforeValue.has(word))) return true;
  // `raft: 7 voted`, `sync: Flushing data` and `state: leading` go on, but `Node: alice` does not.
  const [first, second] = next.map(wordOf);
  const isComponent = words.length === 1 && next.length > 1;
  const isClause = first !== undefined && (second !== undefined || progressWord.test(first));
  return !isComponent && !isClause;
}
