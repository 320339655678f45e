/**
 * Finds the reports of race detectors and sanitizers. A program usually continues after one, so its
 * clients may notice nothing. No fault excuses them, and they count from a node's first start: a
 * race is reported only once in the life of a process.
 */
import { stripVTControlCharacters } from 'node:util';
import { gradeOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { NodeLog } from '../../src/core/seams/checker.ts';
import { mayBeginReport, type ReportFormat, reportFormats } from './formats.ts';

interface Report {
  readonly format: ReportFormat;
  readonly header: RegExpExecArray;
  /** The number of its first line. */
  readonly line: number;
  readonly body: string[];
}

/** A list of leaks is long. The limit is for a report whose end was never written. */
const bodyLinesMax = 20_000;
const lineLengthMax = 1000;

/** Yields a finding for each bug in each report, unless `isIgnored` accepts its first line. */
export function* reportFindings(
  { node, file, lines }: NodeLog,
  isIgnored: (text: string, line: number) => boolean,
): Generator<Finding, void> {
  for (const { format, header, line, body } of reportsIn(lines)) {
    if (isIgnored(header.input, line)) continue;
    const { type } = format;
    const position = `on line ${line} of ${file}`;
    const details = { node, file, line, text: header.input };
    for (const title of format.titles(header, body)) {
      const summary = `node ${node} reported ${position}: ${title}`;
      yield {
        type,
        title,
        entries: [],
        details,
        ...gradeOf({ harm: 'broken-invariant' }),
        summary,
      };
    }
  }
}

function* reportsIn(lines: Iterable<string>): Generator<Report, void> {
  let open: Report | undefined;
  let line = 0;
  for (const raw of lines) {
    line += 1;
    if (open === undefined && !mayBeginReport.test(raw.includes('\u001B') ? plain(raw) : raw))
      continue;
    const text = plain(raw);
    const started = reportStartedBy(text, line);
    if (started !== undefined && started.format.end === undefined) {
      yield started;
    } else if (started !== undefined) {
      if (open !== undefined) yield open;
      open = started;
    } else if (open !== undefined) {
      open.body.push(text);
      if (!open.format.end!.test(text) && open.body.length < bodyLinesMax) continue;
      yield open;
      open = undefined;
    }
  }
  if (open !== undefined) yield open;
}

const plain = (line: string): string => stripVTControlCharacters(line).slice(0, lineLengthMax);

function reportStartedBy(text: string, line: number): Report | undefined {
  for (const format of reportFormats) {
    const header = format.begin.exec(text);
    if (header !== null) return { format, header, line, body: [] };
  }
  return undefined;
}
