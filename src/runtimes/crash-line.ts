/**
 * Finds the message that says why a node exited under load. It becomes part of a fingerprint, the
 * key by which equal failures are grouped.
 *
 * Unlike the output of a failed start (`error-line.ts`), this output may be full of handled errors.
 * Quoting one of them would give different crashes the same fingerprint, so only the last few
 * messages count, and no message is better than an unrelated one.
 */
import { stripVTControlCharacters } from 'node:util';
import { linesToQuote } from '../redaction/log-lines.ts';
import type { Crash } from '../core/text/crash-reports.ts';
import { crashOfExit } from '../core/text/exit-crash.ts';
import { announcesCrash } from '../core/text/log-message.ts';
import { stackTraceFilter } from '../core/text/stack-trace.ts';
import { shortened } from '../core/text/visible-text.ts';

/**
 * How much output to search. It is large because Go prints the stack of every goroutine after the
 * message.
 */
export const crashBytesMax = 2 ** 22;

/** The line that says why a process has exited, and the kind of its crash. */
export function readExit(
  how: string,
  outputs: readonly string[],
): { readonly error: string | undefined; readonly crash: Crash } {
  const error = crashLineIn(outputs, how);
  return { error, crash: crashOfExit({ how, error }, outputs) };
}

/** `outputs` are stderr and stdout since the node's start; `exit` is `exit code 1` or a signal. */
export function crashLineIn(outputs: readonly string[], exit: string): string | undefined {
  const linesByStream = outputs.map((text) =>
    linesToQuote(stripVTControlCharacters(text).trimEnd()),
  );
  const messages = linesByStream.map(lastMessages);
  const [stderr = []] = messages;
  const crash = messages.map(crashIn).find(Boolean);
  // The output of a process that was killed by a signal counts only if it reports the crash.
  // Otherwise the candidates are tried from the most specific to the least: an uncaught error in
  // Node.js, a final exception, a crash message, a recent error, and the last line of stderr.
  const line = exit.startsWith('SIG')
    ? crash
    : (uncaughtInNode(linesByStream[0] ?? []) ??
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

/**
 * Lines to skip: indented continuations, and what runtimes, npm and MySQL print whatever the cause
 * is.
 */
const epilogue =
  /^(\s|goroutine \d|runtime stack:|stack backtrace:|note: |exit status \d|Node\.js v\d|npm (err|warn))|\[ERROR\] Aborting$/i;

/**
 * Returns the uncaught error of a Node.js process. Node.js prints the source line, a caret, what
 * was thrown, and at the end its version.
 */
function uncaughtInNode(lines: readonly string[]): string | undefined {
  if (!lines.slice(-messagesMax).some((line) => /^Node\.js v\d/.test(line))) return undefined;
  const caret = lines.findLastIndex((line) => /^\s*\^+\s*$/.test(line));
  if (caret < 0) return undefined;
  const thrown = lines.slice(caret + 1).filter((line) => /\S/.test(line));
  return thrown.slice(0, announcesCrash(thrown[0] ?? '') ? 2 : 1).join(' ');
}

/**
 * Returns the last message if it names an exception. Python and Java end with the exception or its
 * innermost cause.
 */
const exceptionIn = (messages: readonly string[]): string | undefined =>
  messages.slice(-1).find((line) => /(Error|Exception)\b/.test(line));

const crashIn = (messages: readonly string[]): string | undefined =>
  messages.findLast((line) => crashes.some((pattern) => pattern.test(line)));

/**
 * Messages that report a crash. The first pattern matches panics, fatal errors and failed
 * assertions, but not `non fatal`, an option such as `panic=1`, or PostgreSQL's `FATAL:` followed
 * by two spaces, which ends only one session. The second matches the wording of specific runtimes
 * and servers.
 */
const crashes: readonly RegExp[] = [
  /(?<![\w-]|\bnon )(panic|fatal(?!: {2}))(?![\w=-])|panicked at|assertion (.{1,200} )?failed/i,
  /^Uncaught |\bCRITICAL\b|^terminate called|crashed by signal|Guru Meditation|^[\d-]+ [\d:.]+ C \| /,
];

/**
 * Returns the latest of the last three messages that mentions an error. The last message is
 * appended to it, because the error may have been handled.
 */
function errorIn(messages: readonly string[]): string | undefined {
  const error = messages.slice(-3).findLast((line) => errorWords.test(line));
  return error === undefined || error === messages.at(-1) ? error : `${error} … ${messages.at(-1)}`;
}

const errorWords =
  /(error|exception)\b|\b(fatal|fail(ed|ure)?|can(no|')t|could not|unable to|denied|giving up)\b/i;
