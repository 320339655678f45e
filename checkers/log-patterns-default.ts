/** The log lines that the `log-patterns` checker reports by default, and how severe each one is. */
import type { InvalidKind } from '../src/core/findings/verdict.ts';

/** Matches the word `panic`, but not options such as `on-panic` and `panic=abort`. */
const panic = /(?<![\w-])panic(?![\w=-])/i;

/**
 * Matches the word `fatal`, except in these harmless uses:
 *
 * - As part of a longer word or an option, or in `non fatal` and `after fatal`.
 * - `FATAL:  ` with two spaces. PostgreSQL logs that when it ends a single session, also for every
 * client that connects while it starts.
 * - A driver's report of the same in the log of a service: `"severity":"FATAL"`, `fatal: true`, or
 * PostgreSQL's message after one space.
 */
const fatal =
  /(?<![\w-]|\bnon |\bseverity\w{0,20}\W{1,8}|\bafter )fatal(?![\w=-]|: {2}|\W{1,4}(true|false)\b|: (the database system|terminating connection|sorry, too many))/i;

/** The exception of Node.js, Python and Java, but not a stack frame or a source line. */
const assertionError = /(?<!(new|raise|except) )\bAssertion(Failed)?Error\b(?!\.\S)/i;

const assertionFailed = /assertion (.{1,200} )?failed/i;

export const defaultPatterns: readonly RegExp[] = [
  panic,
  /panicked at/i,
  fatal,
  assertionFailed,
  assertionError,
  /uncaught exception/i,
];

/**
 * Returns which kind of violation a line is that matches a default pattern. A line with only
 * `FATAL` violates liveness: a server that cannot reach a peer or has run out of memory gives up,
 * but has done nothing wrong to its data. Every other line violates safety.
 */
export function kindOfLine(line: string): InvalidKind {
  const isFatalOnly = defaultPatterns.every((pattern) => pattern === fatal || !pattern.test(line));
  return isFatalOnly && !runtimeCrash.test(line) && !brokenState.test(line) ? 'liveness' : 'safety';
}

/** Whether the line shows an exception that a program can catch, and no other sign of a crash. */
export const isAssertionError = (line: string): boolean =>
  assertionError.test(line) &&
  defaultPatterns.every(
    (each) => each === assertionError || each === assertionFailed || !each.test(line),
  );

/** Whether the line reports a crash, but no broken state. `PANIC:  ` is PostgreSQL's. */
export const isPlainCrash = (line: string): boolean =>
  ![assertionFailed, assertionError, brokenState, /PANIC: {2}/].some((each) => each.test(line));

/** Matches a crash of the Go runtime or of the JVM. */
const runtimeCrash = /^fatal error: (?!.*out of memory)|A fatal error has been detected/;

/** Matches words that suggest damaged or contradictory data. */
const brokenState =
  /corrupt|inconsisten|invariant|mismatch|checksum|diverge|split.brain|data loss|lost data/i;
