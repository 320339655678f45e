/**
 * Finds the message that says why a node exited under load. It becomes part of a fingerprint.
 *
 * Unlike the output of a failed start (`error-line.ts`), this output may be full of handled errors.
 * Quoting one of them would give different crashes the same fingerprint, so only the last few
 * messages count, and no message is better than an unrelated one.
 */
import { stripVTControlCharacters } from 'node:util';
import { linesToQuote } from '../core/redaction/log-lines.ts';
import { announcesCrash } from '../core/text/log-message.ts';
import { stackTraceFilter } from '../core/text/stack-trace.ts';
import { shortened } from '../core/text/visible-text.ts';

/** Go prints the stack of every goroutine after the message. */
export const crashBytesMax = 2 ** 22;

/** `outputs` are stderr and stdout since the node's start; `exit` is `exit code 1` or a signal. */
export function crashLineIn(outputs: readonly string[], exit: string): string | undefined {
  const all = outputs.map((text) => linesToQuote(stripVTControlCharacters(text).trimEnd()));
  const messages = all.map(lastMessages);
  const [stderr = []] = messages;
  const crash = messages.map(crashIn).find(Boolean);
  // The output of a process that was killed by a signal counts only if it reports the crash.
  const line = exit.startsWith('SIG')
    ? crash
    : (uncaughtInNode(all[0] ?? []) ??
      exceptionIn(stderr) ??
      crash ??
      messages.map(errorIn).find(Boolean) ??
      stderr.at(-1));
  return line === undefined ? undefined : shortened(line.trim(), lengthMax);
}

const lengthMax = 2000;

/**
 * Returns the last lines, without stack traces. A line that only announces a crash is joined with
 * the next one.
 */
function lastMessages(lines: readonly string[]): string[] {
  const messages: string[] = [];
  const isStackTrace = stackTraceFilter();
  for (const whole of lines) {
    const line = whole.slice(0, lineLengthMax);
    if (isStackTrace(line) || !/\p{L}/u.test(line)) continue;
    const last = messages.at(-1) ?? '';
    if (announcesCrash(last)) messages[messages.length - 1] = `${last} ${line.trim()}`;
    else if (!epilogue.test(line)) messages.push(line);
  }
  return messages.slice(-messagesMax);
}

const lineLengthMax = 10_000;
const messagesMax = 20;

/** Continuation lines, and what runtimes, npm and MySQL print whatever the cause is. */
const epilogue =
  /^(\s|goroutine \d|runtime stack:|stack backtrace:|note: |exit status \d|Node\.js v\d|npm (err|warn))|\[ERROR\] Aborting$/i;

/** Node.js prints the source line, a caret, what was thrown, and at the end its version. */
function uncaughtInNode(lines: readonly string[]): string | undefined {
  if (!lines.slice(-messagesMax).some((line) => /^Node\.js v\d/.test(line))) return undefined;
  const caret = lines.findLastIndex((line) => /^\s*\^+\s*$/.test(line));
  if (caret < 0) return undefined;
  const thrown = lines.slice(caret + 1).filter((line) => /\S/.test(line));
  return thrown.slice(0, announcesCrash(thrown[0] ?? '') ? 2 : 1).join(' ');
}

/** Python and Java end with the exception or its innermost cause. */
const exceptionIn = (messages: readonly string[]): string | undefined =>
  messages.slice(-1).find((line) => /(Error|Exception)\b/.test(line));

const crashIn = (messages: readonly string[]): string | undefined =>
  messages.findLast((line) => crashes.some((pattern) => pattern.test(line)));

/** PostgreSQL's `FATAL:  ` with two spaces ends only one session. */
const crashes: readonly RegExp[] = [
  /(?<![\w-]|\bnon )(panic|fatal(?!: {2}))(?![\w=-])|panicked at|assertion (.{1,200} )?failed/i,
  /^Uncaught |\bCRITICAL\b|^terminate called|crashed by signal|Guru Meditation|^[\d-]+ [\d:.]+ C \| /,
];

/** The last line is quoted too, because the error before it may have been handled. */
function errorIn(messages: readonly string[]): string | undefined {
  const error = messages.slice(-3).findLast((line) => errorWords.test(line));
  return error === undefined || error === messages.at(-1) ? error : `${error} … ${messages.at(-1)}`;
}

const errorWords =
  /(error|exception)\b|\b(fatal|fail(ed|ure)?|can(no|')t|could not|unable to|denied|giving up)\b/i;
