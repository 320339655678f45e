/** Matches a log against the user's patterns. No fault excuses such a line. */
import { stripVTControlCharacters } from 'node:util';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { NodeLog } from '../../src/core/seams/checker.ts';
import { announcesCrash, messageTitle } from '../../src/core/text/log-message.ts';
import { lineFinding, shownLengthMax } from './line-finding.ts';

const lineLengthMax = 10_000;

export function* patternFindings(
  log: NodeLog,
  patterns: readonly RegExp[],
  linesBeforeLoad: number,
): Generator<Finding, void> {
  for (const { number, text, next } of messagesIn(log, linesBeforeLoad)) {
    if (!patterns.some((pattern) => pattern.test(text))) continue;
    yield {
      ...lineFinding(log, number, text),
      ...(next !== undefined && {
        title: messageTitle(`${text} ${next}`),
        story: [`The log continues: ${next.slice(0, shownLengthMax)}`],
      }),
    };
  }
}

interface LogLine {
  readonly number: number;
  readonly text: string;
  /** The next line that contains letters, if this one only announces a crash. */
  readonly next?: string;
}

/**
 * Yields the non-empty lines after the first `skipped`. A line that only announces a crash is
 * yielded with the line that follows it.
 */
function* messagesIn({ lines }: NodeLog, skipped: number): Generator<LogLine, void> {
  let number = 0;
  let announcement: LogLine | undefined;
  for (const raw of lines) {
    number += 1;
    if (raw === '' || number <= skipped) continue;
    const line = { number, text: stripVTControlCharacters(raw).slice(0, lineLengthMax) };
    if (announcement !== undefined && /\p{L}/u.test(line.text)) {
      yield { ...announcement, next: line.text.trim() };
      announcement = undefined;
    }
    if (announcesCrash(line.text)) announcement = line;
    else yield line;
  }
  if (announcement !== undefined) yield announcement;
}
