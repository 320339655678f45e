/** Turns the lines of a log into records: one for each message, with the lines that continue it. */
import { stripVTControlCharacters } from 'node:util';
import { withoutFloods } from './floods.ts';
import { announcesCrash } from './log-message.ts';

export interface LoggedRecord {
  readonly node: string;
  readonly timeNs: number;
  readonly text: string;
  /** Its offset in the file, which orders lines of equal time. */
  readonly end?: number;
  /** The first lines that continue it, such as the top of a stack. */
  readonly rest?: readonly string[];
}

const restMax = 3;
const lengthMax = 2000;

const continuation = new RegExp(
  [
    String.raw`^[\s,})\]]`,
    '^(Caused by:|created by |goroutine \\d|stack backtrace:|note: run with|Node\\.js v\\d)',
    // A Java exception below its message, and a frame of Go.
    String.raw`^([a-z]\w*\.)+\w+(Exception|Error)\b`,
    String.raw`^[\w./-]+(\(\*?\w+\)[\w.]+)?\(.*\)$`,
  ].join('|'),
);

/** Frames of runtimes and loggers, which do not say where the program failed. */
const filler =
  /^(goroutine |stack backtrace|note: |Node\.js|runtime\.|panic\(|log\.|at java\.)|node:internal|rustc|core::panicking|uber\.org\/zap|\.go:\d+( \+0x\w+)?$/;

/** A line that is seen this much later is a new message, even if it is indented. */
const continuationNsMax = 200e6;

/** `lines` are those of one file. */
export function* logRecordsOf(lines: Iterable<LoggedRecord>): Generator<LoggedRecord> {
  let open: (LoggedRecord & { rest: string[] }) | undefined;
  for (const { node, timeNs, end = 0, text: raw } of lines) {
    const line = stripVTControlCharacters(withoutFloods(raw).slice(0, lengthMax));
    if (!/\p{L}/u.test(line)) continue;
    const text = line.replaceAll(/\s+/g, ' ').trim();
    if (open !== undefined && timeNs - open.timeNs < continuationNsMax && continues(open, line)) {
      if (open.rest.length < restMax && !filler.test(text)) open.rest.push(text);
      continue;
    }
    if (open !== undefined) yield open;
    open = { node, timeNs, end, text, rest: [] };
  }
  if (open !== undefined) yield open;
}

/** Some loggers pad the level or the time with which a line begins. */
const paddedStart = /^ +(INFO|WARN|ERROR|DEBUG|\d+[-:/.]\d)/;

const continues = ({ text, rest }: LoggedRecord, line: string): boolean =>
  (continuation.test(line) && !paddedStart.test(line)) ||
  (rest?.length === 0 && announcesCrash(text));

/** As Java's loggers write it before the level. */
export const threadName = /^\[\S+\] (?=(DEBUG|INFO|WARN|ERROR) )/;

/** The record on one line, without what only takes room: dates, threads and Java's packages. */
export function compactRecord({ text, rest = [] }: LoggedRecord): string {
  return [structuredText(text) ?? text, ...rest]
    .join(' ⏎ ')
    .replace(/^(\[\d+\] )?\d{4}[-/]\d\d[-/]\d\d[T ][\d:.,]+(Z|[+-][\d:]+)? /, '')
    .replace(/^\d+:[MSCX] \d+ \w+ \d{4} [\d:.]+ /, '')
    .replace(threadName, '')
    .replaceAll(/\b(org|com|io|net|java)(\.[a-z]\w*)+\.(?=[A-Z])/g, '')
    .replaceAll(/\([{ ]*0x[^()]*\)/g, '(…)');
}

const leadingFields = ['level', 'msg', 'message', 'error', 'err'];
const omittedFields = new Set([...leadingFields, 'ts', 'time', 'timestamp', 'caller', 'logger']);

/** A line of JSON with its message first. */
function structuredText(line: string): string | undefined {
  if (!line.startsWith('{"')) return undefined;
  try {
    const record = JSON.parse(line) as Record<string, unknown>;
    const leading = leadingFields.filter((name) => name in record);
    const others = Object.keys(record).filter((name) => !omittedFields.has(name));
    return [
      leading.map((name) => fieldText(record[name])).join(': '),
      ...others.map((name) => `${name}=${fieldText(record[name])}`),
    ].join(' ');
  } catch {
    return undefined;
  }
}

const fieldText = (value: unknown): string =>
  typeof value === 'string' ? value.split('\n', 1)[0]! : JSON.stringify(value);
