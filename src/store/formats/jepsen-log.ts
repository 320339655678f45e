/**
 * Logs of Jepsen's operations, one a line: `3  :invoke  :write  4`, whatever stands before it. That
 * covers `history.txt`, `jepsen.log`, terminal output and JSON logs.
 *
 * Other messages are skipped with the lines that follow them, because settings, results and stack
 * traces span many lines; so does an operation's error in plain words. Prose is noted. A line that
 * may be a damaged operation is a problem of the file.
 */
import { at, shown } from './foreign.ts';
import type { HistoryBuilder } from './history-builder.ts';
import { readOperationLines } from './lines.ts';
import { isComment, operationWords, plainLine, toOperation } from './log-line.ts';
import type { Pieces } from './pieces.ts';
import { isGap, isProse, noteProse } from './prose.ts';

export function readJepsenLog(pieces: Pieces, builder: HistoryBuilder): void {
  const { source } = builder;
  /** Whether the last message may go on in the next line. */
  let isInMessage = false;
  /** Once Jepsen's own logger has printed operations, those in other lines may be repetitions. */
  let hasOwnLogger = false;
  let previous = { text: '', line: 0 };
  const last = readOperationLines(pieces, builder, ({ text: raw, line }) => {
    const text = plainLine(raw);
    if (text === '' || (isComment(text) && !ownLogger.test(text))) return undefined;
    const words = operationWords(text);
    const isOwn = words !== undefined && endsWithOwnLogger.test(words.prefix);
    if (words !== undefined && (isOwn || !(hasOwnLogger || isMidMessage(words.prefix)))) {
      hasOwnLogger ||= isOwn;
      previous = { text, line };
      isInMessage = false;
      const operation = toOperation(words, source, line);
      isInMessage = typeof operation.error === 'string' && !text.endsWith(`:${operation.error}`);
      return operation;
    }
    const logger = aLogger.exec(text);
    isInMessage ||= logger !== null;
    const isIndented = hasOwnLogger && isInMessage && /^\s/.test(raw);
    const mayBeOperation =
      logger !== null
        ? isDamagedMessage(logger, previous.text, hasOwnLogger)
        : isIndented
          ? typeAndFunction.test(text)
          : isDamaged(text, previous.text) && !(isInMessage && isPrintedEllipsis(text));
    if (mayBeOperation || !(isInMessage || isProse(text)))
      throw at(source, line, `is not a line of a Jepsen log: ${shown(text)}`);
    if (!isInMessage) noteProse(builder, text, line);
    return undefined;
  });
  if (previous.line === 0 && builder.log.problems.count === 0)
    throw at(source, 1, 'the log has no operations', 'expected lines such as: 0 :invoke :write 1');
  // `… :ok :read 2` may be the beginning of `… :ok :read 23`.
  if (previous.line === last.line)
    builder.log.remark(
      `${source}:${last.line}: the last line has no line break and may be cut off`,
    );
}

export function isJepsenLogLine(line: string): boolean {
  const text = plainLine(line);
  return !isComment(text) && /^(?:-?\d|:nemesis)/.test(operationWords(text)?.process ?? '');
}

/** Any message of Jepsen's: setting up a cluster may fill many pages before the first operation. */
export const isJepsenMessage = (line: string): boolean =>
  aLogger.exec(plainLine(line))?.[0].includes('jepsen') === true;

/** `WARN jepsen.core - `, `INFO [main] jepsen.core: `, and `INFO [time] thread - jepsen.core `. */
const aLogger =
  /(?<!\S)(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\s+(?:\[[^\]]{0,200}\]\s+)?(?:[\w$-]+\.[\w.$-]+(?: -|:)|[\w :-]{1,80}? - [\w$-]+\.[\w.$-]+|[\w$-]+(?: -|:))(?:\s+|$)/;

const ownLogger = /\bjepsen\.(?:util|print)(?:\s+-|:)?(?:\s+|$)/;
const endsWithOwnLogger = new RegExp(`${ownLogger.source}$`);

/** Whether words stand between a logger of Jepsen's and an operation, which it only mentions. */
function isMidMessage(prefix: string): boolean {
  const logger = aLogger.exec(prefix);
  return (
    logger !== null &&
    logger[0].includes('jepsen.') &&
    logger.index + logger[0].length < prefix.length
  );
}

/** Whether a line that is not a complete operation may have been one. `model` is a complete one. */
const isDamaged = (text: string, model: string): boolean =>
  typeAndFunction.test(text) ||
  remains.test(text) ||
  ownRemains.test(text) ||
  (isGap(text) && !endOfStackTrace.test(text)) ||
  shapeOf(model).startsWith(shapeOf(text));

/** Clojure ends a long list with `...)`, and Maelstrom goes on with `... but instead received`. */
const isPrintedEllipsis = (text: string): boolean =>
  /^\.\.\.(?:[)\]}]| but )/.test(text) && !typeAndFunction.test(text);

function isDamagedMessage(logger: RegExpExecArray, model: string, hasOwnLogger: boolean): boolean {
  const { input: text, index, 0: name } = logger;
  if (ownLogger.test(text)) return isDamaged(text, model);
  if (shapeOf(model).startsWith(shapeOf(text))) return true;
  return (
    !hasOwnLogger && /^(?:\d+\s+:|:(?:invoke|ok|fail|info)\s)/.test(text.slice(index + name.length))
  );
}

const typeAndFunction = /(?<!:type ):(?:invoke|ok|fail|info)\s+:/;
const remains = /\\t:\w|^[^{]*\d\t:|^(?:\d+\s+){1,2}:|^\{"[^"]*":"[^}]*$/;
const ownRemains = new RegExp(`${ownLogger.source}(?:-?\\d|:|$)`);
const endOfStackTrace = /^\.\.\. \d+ (?:more|common frames omitted)$/;

const shapeOf = (text: string): string => text.slice(0, 200).replaceAll(/\d+/g, '0');
