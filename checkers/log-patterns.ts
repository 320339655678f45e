/**
 * The `log-patterns` checker: no node logged a crash, the report of a race detector or sanitizer,
 * or a line that matches a pattern from the options.
 *
 * Each is a violation regardless of what clients saw, because the node itself reports a failure.
 * Its evidence is the node, the file and the line, not entries of the history. The result has a
 * finding for every different message, however often others were logged before it.
 *
 * A run whose load never began is not judged: a server that cannot start because of a wrong option
 * proves nothing about its behaviour. In a cluster that came up, crashes count from the first line.
 */
import { fields } from '../src/core/data/fields.ts';
import { usageError } from '../src/core/errors.ts';
import { sampleFindings } from '../src/core/findings/finding-title.ts';
import { gradeOf, verdictOf } from '../src/core/findings/grades.ts';
import { type CheckResult, type Finding, unknown } from '../src/core/findings/verdict.ts';
import { type Entry, phaseProcess } from '../src/core/history/entry.ts';
import { entryCount, marksIn } from '../src/core/history/entry-columns.ts';
import { stepSpans } from '../src/core/history/sweep-spans.ts';
import type { NodeLog } from '../src/core/seams/checker.ts';
import { fieldOf } from './availability/marks.ts';
import { type RawCheckerOptions, type OptionReader, readCheckerOptions } from './claims/options.ts';
import { counted } from './claims/shown.ts';
import { patternFindings } from './crashes/custom-patterns.ts';
import { findingList, findingsMax } from './crashes/line-finding.ts';
import { crashJudge } from './crashes/logged-crashes.ts';
import { logSteps, type StepOfFinding } from './log-steps.ts';
import { leakDetectionNotes } from './runtime-reports/leak-detection.ts';
import { reportFindings } from './runtime-reports/reports.ts';
import type { NamedChecker } from './spec.ts';

/** `patterns`: case-insensitive regular expressions that replace the formats of crashes. */
export function logPatternsFrom(options: RawCheckerOptions): NamedChecker {
  const { patterns } = readCheckerOptions('log-patterns', options, { patterns: expressions });
  const spec = { checker: 'log-patterns' };
  return {
    name: 'log-patterns',
    description: patterns
      ? `no node wrote a line like ${patterns.map(({ source }) => source).join(', ')}`
      : 'no node logged a signal, a failed assertion, a panic or an uncaught exception',
    spec: Object.keys(options).length === 0 ? spec : { ...spec, options },
    check(input) {
      const { history } = input;
      const logs = input.logs?.();
      if (logs === undefined) return noLogs;
      const marks = marksIn(history);
      const phases = marks.filter(({ process }) => process === phaseProcess);
      const load = phases.find(({ f }) => f === 'load');
      // Histories of other tools have operations, but no marks.
      const isForeignHistory = phases.length === 0 && entryCount(history) > 0;
      if (load === undefined && !isForeignHistory) return neverLoaded;
      const crashesIn = crashJudge(input, marks);
      const findingsOf = (log: NodeLog): Iterable<Finding> => {
        const skipped = linesBefore(load, log);
        const crashes = crashesIn(log, skipped);
        return patterns ? withPatterns(log, patterns, skipped, crashes) : withReports(log, crashes);
      };
      const stepOf = logSteps(logs, stepSpans(phases), history.header.originNs);
      const result = judgeLogs(logs, findingsOf, stepOf);
      return { ...result, findings: [...result.findings, ...leakDetectionNotes(phases)] };
    },
  };
}

function* withReports(log: NodeLog, crashes: Iterable<Finding>): Generator<Finding, void> {
  yield* reportFindings(log, () => false);
  yield* crashes;
}

/** Custom patterns declare which lines fail a run, so a dead thread is only a warning. */
function* withPatterns(
  log: NodeLog,
  patterns: readonly RegExp[],
  linesBeforeLoad: number,
  crashes: Iterable<Finding>,
): Generator<Finding, void> {
  // A line that a pattern matches has a finding already, which `--known` files may list.
  const isMatched = (text: string, line: number): boolean =>
    line > linesBeforeLoad && patterns.some((pattern) => pattern.test(text));
  yield* reportFindings(log, isMatched);
  yield* patternFindings(log, patterns, linesBeforeLoad);
  for (const crash of crashes) {
    const { text, line } = fields(crash.details);
    if (crash.type === 'thread-exception' && !isMatched(String(text), Number(line)))
      yield { ...crash, ...gradeOf({ harm: 'crash', isDeclared: true }) };
  }
}

function judgeLogs(
  logs: readonly NodeLog[],
  findingsOf: (log: NodeLog) => Iterable<Finding>,
  stepOf: StepOfFinding,
): CheckResult {
  const figures = { lines: 0, linesMatched: 0 };
  // Each exit keeps its report, which gives it its title.
  const groupOf = (finding: Finding): string =>
    `${stepOf(finding)} ${String(fields(finding.details)['exit'])}`;
  const violations = findingList(groupOf);
  const warnings = findingList();
  for (const log of logs) {
    for (const line of log.lines) if (line !== '') figures.lines += 1;
    for (const finding of findingsOf(log)) {
      figures.linesMatched += 1;
      (finding.kind === 'note' ? warnings : violations).add(finding);
    }
  }
  const findings = sampleFindings(
    violations.kept
      .filter((finding) => !echoesOtherStream(finding, violations.kept, stepOf))
      .toSorted((a, b) => Number(b.kind === 'safety') - Number(a.kind === 'safety')),
    findingsMax,
    groupOf,
  );
  const predicate = warnings.kept.length === 0 ? 'matches' : 'is a violation';
  return {
    checker: 'log-patterns',
    verdict: verdictOf(findings),
    summary:
      findings[0]?.summary ??
      `none of ${counted(figures.lines, 'line')} of nodes' logs ${predicate}`,
    // With a limit of 0, the sample has one finding for each different message.
    findings: [...findings, ...sampleFindings(warnings.kept, 0)],
    judged: figures.lines,
    figures,
  };
}

/** glibc reports a failed assertion on stderr, and a server may log the abort on stdout. */
function echoesOtherStream(
  abort: Finding,
  all: readonly Finding[],
  stepOf: StepOfFinding,
): boolean {
  const own = fields(abort.details);
  if (own['symptom'] !== 'abort' || own['isBareSignal'] !== true) return false;
  return all.some((other) => {
    const { node, file, symptom } = fields(other.details);
    const isOtherStream = node === own['node'] && file !== own['file'];
    return isOtherStream && symptom === 'assertion' && stepOf(other) === stepOf(abort);
  });
}

/** How many lines the log had when the load began; 0 if the run did not record it. */
function linesBefore(load: Entry | undefined, { node, file }: NodeLog): number {
  const counts = load && (fieldOf(load, 'logLines') as LineCounts | undefined);
  const count = counts?.[node]?.[file];
  return typeof count === 'number' ? count : 0;
}

type LineCounts = Readonly<Record<string, Readonly<Record<string, unknown>> | undefined>>;

const toPattern = (source: string): RegExp => new RegExp(source, 'i');

const expressions: OptionReader<readonly RegExp[]> = (checker, name, value) => {
  const sources: readonly unknown[] = Array.isArray(value) ? value : [value];
  try {
    if (sources.length > 0 && sources.every((each) => typeof each === 'string'))
      return sources.map(toPattern);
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
  summary: 'the load never began, and the logs of a cluster that cannot start prove nothing',
};
