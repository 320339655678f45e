/**
 * log-patterns: no node logged a line that reports a crash: a panic, a failed assertion, or a
 * pattern from the options.
 *
 * A match is a violation regardless of what clients saw, because the node itself reports a failure.
 * Its evidence is the node, the file and the line, not entries of the history. Colours and other
 * control sequences are removed before matching.
 *
 * A node whose disk fails, is full or damaged may end itself with such a line, so its logs are only
 * judged by patterns from the options.
 *
 * Lines logged before the load are ignored: a server that cannot start because of a wrong option
 * proves nothing about its behaviour.
 */
import { stripVTControlCharacters } from 'node:util';
import { usageError } from '../src/core/errors.ts';
import {
  type Entry,
  nemesisProcess,
  phaseProcess,
  type ProcessId,
} from '../src/core/history/entry.ts';
import { entryCount, marksIn } from '../src/core/history/entry-columns.ts';
import type { NodeLog } from '../src/core/seams/checker.ts';
import { type CheckResult, type Finding, invalid, unknown, valid } from '../src/core/verdict.ts';
import { fieldOf } from './availability/marks.ts';
import { type GivenOptions, type OptionReader, readOptions } from './claims/options.ts';
import { counted } from './claims/shown.ts';
import type { NamedChecker } from './spec.ts';

/**
 * Messages that servers log only when they crash. PostgreSQL ends a single session with `FATAL:  `
 * and two spaces, also for every client that connects while it starts, so that does not match.
 * Neither do options such as `on-panic` and `panic=abort`.
 */
const defaultPatterns = [
  '(?<![\\w-])panic(?![\\w=-])',
  'panicked at',
  '(?<![\\w-]|\\bnon )fatal(?![\\w=-]|: {2})',
  'assertion (.{1,200} )?failed',
  'uncaught exception',
];

/** `patterns`: case-insensitive regular expressions that replace the default ones. */
export function logPatternsFrom(given: GivenOptions): NamedChecker {
  const { patterns = defaultPatterns.map(toPattern) } = readOptions('log-patterns', given, {
    patterns: expressions,
  });
  const spec = { checker: 'log-patterns' };
  return {
    name: 'log-patterns',
    description: `no node wrote a line like ${patterns.map(({ source }) => source).join(', ')}`,
    spec: Object.keys(given).length === 0 ? spec : { ...spec, options: given },
    check({ history, logs }) {
      if (logs === undefined) return noLogs;
      const all = marksIn(history);
      const marks = all.filter(({ process }) => process === phaseProcess);
      const excused = given['patterns'] === undefined ? nodesWithBadDisks(all) : new Set();
      const load = marks.find(({ f }) => f === 'load');
      // Histories of other tools have operations, but no marks.
      const isOfOthers = marks.length === 0 && entryCount(history) > 0;
      return load === undefined && !isOfOthers
        ? neverLoaded
        : resultOf(
            logs().filter(({ node }) => !excused.has(node)),
            patterns,
            (log) => linesBefore(load, log),
          );
    },
  };
}

const badDisks: ReadonlySet<ProcessId> = new Set(
  ['disk-error', 'disk-full', 'disk-damage'].map(nemesisProcess),
);

const nodesWithBadDisks = (marks: readonly Entry[]): ReadonlySet<unknown> =>
  new Set(
    marks
      .filter(({ process, f }) => badDisks.has(process) && f === 'start')
      .map((mark) => fieldOf(mark, 'evidence') as { readonly after?: object } | undefined)
      .flatMap((evidence) => Object.keys(evidence?.after ?? {})),
  );

/** How many lines the log had when the load began; 0 if the run did not record it. */
function linesBefore(load: Entry | undefined, { node, file }: NodeLog): number {
  const counts = load && (fieldOf(load, 'logLines') as LineCounts | undefined);
  const count = counts?.[node]?.[file];
  return typeof count === 'number' ? count : 0;
}

type LineCounts = Readonly<Record<string, Readonly<Record<string, unknown>> | undefined>>;

const toPattern = (source: string): RegExp => new RegExp(source, 'i');

const expressions: OptionReader<readonly RegExp[]> = (checker, name, value) => {
  const given: readonly unknown[] = Array.isArray(value) ? value : [value];
  try {
    if (given.length > 0 && given.every((each) => typeof each === 'string'))
      return given.map(toPattern);
  } catch {
    // An invalid expression gets the same error as a wrong type.
  }
  throw usageError(`the option ${name} of the checker ${checker} must be regular expressions`);
};

const noLogs: CheckResult = {
  checker: 'log-patterns',
  verdict: unknown('vacuous'),
  summary: 'there are no node logs: only the folder of a run has them',
  findings: [],
};

const neverLoaded: CheckResult = {
  ...noLogs,
  summary: 'the load never began, and logs are judged only from then on',
};

function resultOf(
  logs: readonly NodeLog[],
  patterns: readonly RegExp[],
  skippedIn: (log: NodeLog) => number,
): CheckResult {
  const findings: Finding[] = [];
  const figures = { lines: 0, linesMatched: 0 };
  for (const log of logs) {
    const skipped = skippedIn(log);
    let lineNumber = 0;
    for (const line of log.lines) {
      lineNumber += 1;
      if (line === '' || lineNumber <= skipped) continue;
      figures.lines += 1;
      const text = stripVTControlCharacters(line).slice(0, lineLengthMax);
      if (!patterns.some((pattern) => pattern.test(text))) continue;
      figures.linesMatched += 1;
      if (findings.length < findingsMax) findings.push(findingOf(log, lineNumber, text));
    }
  }
  return {
    checker: 'log-patterns',
    verdict: findings.length === 0 ? valid : invalid('safety'),
    summary:
      findings[0]?.summary ?? `none of ${counted(figures.lines, 'line')} of nodes' logs matches`,
    findings,
    judged: figures.lines,
    figures,
  };
}

const findingOf = ({ node, file }: NodeLog, line: number, text: string): Finding => ({
  type: 'log-pattern',
  kind: 'safety',
  summary: `node ${node} wrote on line ${line} of ${file}: ${text.slice(0, shownLengthMax)}`,
  entries: [],
  details: { node, file, line, text },
});

const findingsMax = 20;
const lineLengthMax = 10_000;
const shownLengthMax = 120;
