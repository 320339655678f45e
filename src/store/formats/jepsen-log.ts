/**
 * Reads logs of Jepsen's operations, one per line, such as `3  :invoke  :write  4` after any
 * prefix. That covers `history.txt`, `jepsen.log`, terminal output and JSON logs.
 *
 * Other log messages are skipped with the lines that follow them, because settings, results, stack
 * traces and plain-text errors span many lines. Prose is skipped with a remark. A line that may be
 * a damaged operation is a problem of the file, since skipping it could change the verdict.
 */
import type { Scan } from './edn-tokens.ts';
import { errorAtLine, type RawOperation, shortJson } from './foreign.ts';
import type { HistoryBuilder } from './history-builder.ts';
import { readOperationLines } from './lines.ts';
import { isComment, operationWords, plainLine, operationOfLogLine } from './log-line.ts';
import type { Pieces } from './pieces.ts';
import { isGap, isProse, noteProse } from './prose.ts';
import { type LogContext, quickLogReader } from './quick/log-reader.ts';

export function readJepsenLog(pieces: Pieces, builder: HistoryBuilder): void {
  const { source } = builder;
  const context: LogContext = {
    lastOperation: { text: '', line: 0, prefix: '' },
    isInMessage: false,
  };
  /**
   * Whether Jepsen's operation logger has printed an operation yet. From then on, an operation in a
   * line of another logger may be an echo, and is not read.
   */
  let hasOperationLogger = false;
  const readLine = ({ text: raw, line }: Scan): RawOperation | undefined => {
    const text = plainLine(raw);
    if (text === '' || (isComment(text) && !operationLogger.test(text))) return undefined;
    const words = operationWords(text);
    const isFromOperationLogger = words !== undefined && endsWithOperationLogger.test(words.prefix);
    // A line of another logger counts too, unless it may be an echo or only quotes the operation.
    if (
      words !== undefined &&
      (isFromOperationLogger || !(hasOperationLogger || isMidMessage(words.prefix)))
    ) {
      hasOperationLogger ||= isFromOperationLogger;
      context.lastOperation = { text, line, prefix: words.prefix };
      context.isInMessage = false;
      const operation = operationOfLogLine(words, source, line);
      // An error in plain text, unlike a keyword, may continue in the next lines.
      context.isInMessage =
        typeof operation.error === 'string' && !text.endsWith(`:${operation.error}`);
      return operation;
    }
    // The line is not an operation. Decide whether it is harmless or may be a damaged one.
    const logger = anyLogger.exec(text);
    context.isInMessage ||= logger !== null;
    const isIndented = hasOperationLogger && context.isInMessage && /^\s/.test(raw);
    // Three cases: a new log message, the indented continuation of one, or any other line.
    const mayBeOperation =
      logger !== null
        ? isDamagedMessage(logger, context.lastOperation.text, hasOperationLogger)
        : isIndented
          ? typeAndFunction.test(text)
          : isDamaged(text, context.lastOperation.text) &&
            !(context.isInMessage && isPrintedEllipsis(text));
    if (mayBeOperation || !(context.isInMessage || isProse(text)))
      throw errorAtLine(source, line, `is not a line of a Jepsen log: ${shortJson(text)}`);
    if (!context.isInMessage) noteProse(builder, text, line);
    return undefined;
  };
  const quick = builder.entries && quickLogReader(builder.entries, context);
  const last = readOperationLines(pieces, builder, readLine, quick);
  if (context.lastOperation.line === 0 && builder.log.problems.count === 0)
    throw errorAtLine(
      source,
      1,
      'the log has no operations',
      'expected lines such as: 0 :invoke :write 1',
    );
  // A last line without a line break may be cut off: `:ok :read 2` may have been `:ok :read 23`.
  if (context.lastOperation.line === last.line)
    builder.log.remark(
      `${source}:${last.line}: the last line has no line break and may be cut off`,
    );
}

export function isJepsenLogLine(line: string): boolean {
  const text = plainLine(line);
  return !isComment(text) && /^(?:-?\d|:nemesis)/.test(operationWords(text)?.process ?? '');
}

/**
 * Matches any message of Jepsen's: cluster set-up may fill many pages before the first operation.
 */
export const isJepsenMessage = (line: string): boolean =>
  anyLogger.exec(plainLine(line))?.[0].includes('jepsen') === true;

/** `WARN jepsen.core - `, `INFO [main] jepsen.core: `, and `INFO [time] thread - jepsen.core `. */
const anyLogger =
  /(?<!\S)(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\s+(?:\[[^\]]{0,200}\]\s+)?(?:[\w$-]+\.[\w.$-]+(?: -|:)|[\w :-]{1,80}? - [\w$-]+\.[\w.$-]+|[\w$-]+(?: -|:))(?:\s+|$)/;

/** The loggers with which Jepsen prints operations. */
const operationLogger = /\bjepsen\.(?:util|print)(?:\s+-|:)?(?:\s+|$)/;
const endsWithOperationLogger = new RegExp(`${operationLogger.source}$`);

/**
 * Whether text stands between a Jepsen logger and the operation, so that the message only quotes
 * it.
 */
function isMidMessage(prefix: string): boolean {
  const logger = anyLogger.exec(prefix);
  return (
    logger !== null &&
    logger[0].includes('jepsen.') &&
    logger.index + logger[0].length < prefix.length
  );
}

/** Whether a line that is not a complete operation may have been one. `example` is a valid line. */
const isDamaged = (text: string, example: string): boolean =>
  typeAndFunction.test(text) ||
  operationFragment.test(text) ||
  loggedFragment.test(text) ||
  (isGap(text) && !endOfStackTrace.test(text)) ||
  shapeOf(example).startsWith(shapeOf(text));

/**
 * Clojure ends a long list with `...)`, and Maelstrom continues with `... but instead received`.
 */
const isPrintedEllipsis = (text: string): boolean =>
  /^\.\.\.(?:[)\]}]| but )/.test(text) && !typeAndFunction.test(text);

/** Like `isDamaged`, for a line that has a logger's prefix. */
function isDamagedMessage(
  logger: RegExpExecArray,
  example: string,
  hasOperationLogger: boolean,
): boolean {
  const { input: text, index, 0: name } = logger;
  if (operationLogger.test(text)) return isDamaged(text, example);
  if (shapeOf(example).startsWith(shapeOf(text))) return true;
  // Until the operation logger appears, any message that starts like an operation may be one.
  return (
    !hasOperationLogger &&
    /^(?:\d+\s+:|:(?:invoke|ok|fail|info)\s)/.test(text.slice(index + name.length))
  );
}

/** The middle of an operation, such as `:ok :read`, but not the `:type :ok :f` of a map. */
const typeAndFunction = /(?<!:type ):(?:invoke|ok|fail|info)\s+:/;
/**
 * Remains of an operation: a tab (escaped or not) before a keyword, one or two numbers before a
 * keyword at the start of the line, or a JSON log record that is cut off.
 */
const operationFragment = /\\t:\w|^[^{]*\d\t:|^(?:\d+\s+){1,2}:|^\{"[^"]*":"[^}]*$/;
/** The operation logger, followed by a process, a keyword or nothing. */
const loggedFragment = new RegExp(`${operationLogger.source}(?:-?\\d|:|$)`);
const endOfStackTrace = /^\.\.\. \d+ (?:more|common frames omitted)$/;

/** Replaces numbers by 0, so that a truncated line matches the start of a complete one. */
const shapeOf = (text: string): string => text.slice(0, 200).replaceAll(/\d+/g, '0');
