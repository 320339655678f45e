/**
 * The `log-patterns` checker: no node logged a line that reports a crash, such as a panic, a failed
 * assertion or a pattern from the options.
 *
 * A match is a violation regardless of what clients saw, because the node itself reports a failure.
 * Its evidence is the node, the file and the line, not entries of the history. Colours and other
 * control sequences are removed before matching. The result has a finding for every different
 * message, however often others were logged before it.
 *
 * A node whose disk fails, is full or is damaged may exit with such a line, so only patterns from
 * the options apply to its logs.
 *
 * In a system with roles, a node logs the errors of its dependencies, and may exit while they are
 * down. So there a `FATAL` line counts only for a replicated role. Exits are judged separately.
 *
 * An `AssertionError` that a service caught to refuse a request is only a warning. So is the panic
 * of a service that its restart policy has restarted, unless it reports broken state.
 *
 * Lines logged before the load are ignored: a server that cannot start because of a wrong option
 * proves nothing about its behaviour.
 *
 * The report of a race detector or sanitizer has none of these excuses. A race is reported only
 * once in the life of a process, which may be during its start.
 */
import { stripVTControlCharacters } from 'node:util';
import { nemesesWith } from '../src/core/faults/nemesis-traits.ts';
import { usageError } from '../src/core/errors.ts';
import {
  type Entry,
  nemesisProcess,
  phaseProcess,
  type ProcessId,
} from '../src/core/history/entry.ts';
import { entryCount, marksIn } from '../src/core/history/entry-columns.ts';
import { stepSpans } from '../src/core/history/sweep-spans.ts';
import { sampleFindings } from '../src/core/findings/finding-title.ts';
import { announcesCrash, messageTitle } from '../src/core/text/log-message.ts';
import { stackTraceFilter } from '../src/core/text/stack-trace.ts';
import type { NodeLog } from '../src/core/seams/checker.ts';
import {
  type CheckResult,
  type Finding,
  type InvalidKind,
  invalid,
  unknown,
  valid,
} from '../src/core/findings/verdict.ts';
import { fieldOf } from './availability/marks.ts';
import { rolesIn } from './availability/roles.ts';
import { asCaught, mayHaveRefused, reportsUncaught } from './caught-assertions.ts';
import { type RawCheckerOptions, type OptionReader, readCheckerOptions } from './claims/options.ts';
import { counted } from './claims/shown.ts';
import { type IsExcusedLine, linesOfCallFaults } from './log-excuses.ts';
import {
  defaultPatterns,
  isAssertionError,
  isPlainCrash,
  kindOfLine,
} from './log-patterns-default.ts';
import { logSteps, type StepOfFinding } from './log-steps.ts';
import { leakDetectionNotes } from './runtime-reports/leak-detection.ts';
import { reportFindings } from './runtime-reports/reports.ts';
import type { NamedChecker } from './spec.ts';
import { isCoveredExit } from './exit-marks.ts';

/** `patterns`: case-insensitive regular expressions that replace the default ones. */
export function logPatternsFrom(options: RawCheckerOptions): NamedChecker {
  const { patterns = defaultPatterns } = readCheckerOptions('log-patterns', options, {
    patterns: expressions,
  });
  const spec = { checker: 'log-patterns' };
  return {
    name: 'log-patterns',
    description: `no node wrote a line like ${patterns.map(({ source }) => source).join(', ')}`,
    spec: Object.keys(options).length === 0 ? spec : { ...spec, options },
    check(input) {
      const { history, logs } = input;
      if (logs === undefined) return noLogs;
      const allMarks = marksIn(history);
      const marks = allMarks.filter(({ process }) => process === phaseProcess);
      const excused = options['patterns'] === undefined ? nodesWithBadDisks(allMarks) : new Set();
      const load = marks.find(({ f }) => f === 'load');
      // Histories of other tools have operations, but no marks.
      const isForeignHistory = marks.length === 0 && entryCount(history) > 0;
      if (load === undefined && !isForeignHistory) return neverLoaded;
      const result = judgeLogs(logs(), patterns, {
        stepOf: logSteps(logs(), stepSpans(marks), history.header.originNs),
        isExcusedByDisk: (node) => excused.has(node),
        isExcusedLine: linesOfCallFaults(
          patterns === defaultPatterns ? allMarks : [],
          history.header.originNs,
        ),
        linesBeforeLoad: (log) => linesBefore(load, log),
        isGivingUpAllowed: (node) => mayGiveUp(marks, node),
        mayHaveCaught: (node) => mayHaveRefused(input, allMarks, node),
        wasRestarted: (node) =>
          marks.some((mark) => isCoveredExit(mark) && fieldOf(mark, 'node') === node),
      });
      return { ...result, findings: [...result.findings, ...leakDetectionNotes(marks)] };
    },
  };
}

const badDisks: ReadonlySet<ProcessId> = new Set(
  nemesesWith(({ excusesPanics }) => excusesPanics === 'bad-disk').map(nemesisProcess),
);

const nodesWithBadDisks = (marks: readonly Entry[]): ReadonlySet<unknown> =>
  new Set(
    marks
      .filter(({ process, f }) => badDisks.has(process) && f === 'start')
      .map((mark) => fieldOf(mark, 'evidence') as { readonly after?: object } | undefined)
      .flatMap((evidence) => Object.keys(evidence?.after ?? {})),
  );

/** Whether the node may exit while a dependency is down, which holds for unreplicated roles. */
function mayGiveUp(marks: readonly Entry[], node: string): boolean {
  const [role] = rolesIn(marks, [node]);
  return role?.replicated === false;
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
  summary: 'the load never began, and logs are checked only from then on',
};

/** What the history shows about the nodes, as far as it excuses lines of their logs. */
interface LogContext {
  readonly stepOf: StepOfFinding;
  readonly isExcusedByDisk: (node: string) => boolean;
  readonly isExcusedLine: IsExcusedLine;
  readonly linesBeforeLoad: (log: NodeLog) => number;
  readonly isGivingUpAllowed: (node: string) => boolean;
  /** Whether the node may have caught an assertion error to refuse a request. */
  readonly mayHaveCaught: (node: string) => boolean;
  readonly wasRestarted: (node: string) => boolean;
}

/**
 * Matches every line, and sorts each match into violations or one of two kinds of warning. Lines
 * are excused only under the default patterns.
 */
function judgeLogs(
  logs: readonly NodeLog[],
  patterns: readonly RegExp[],
  context: LogContext,
): CheckResult {
  const { linesBeforeLoad, isGivingUpAllowed, mayHaveCaught, wasRestarted } = context;
  const figures = { lines: 0, linesMatched: 0 };
  const { violations, threadExceptions } = judgeReports(logs, patterns, context);
  const caughtAssertions = findingList();
  const restartedCrashes = findingList();
  for (const log of logs.filter(({ node }) => !context.isExcusedByDisk(node))) {
    const isStackTrace = stackTraceFilter();
    const mayLogFatal = isGivingUpAllowed(log.node);
    const mayCrash = mayLogFatal && patterns === defaultPatterns && wasRestarted(log.node);
    const nodeViolations = findingList(context.stepOf);
    // These become warnings or violations once the whole log has been read.
    const assertions = findingList(context.stepOf);
    let hasMatched = false;
    let hasUncaught = false;
    for (const line of messagesIn(log, linesBeforeLoad(log))) {
      figures.lines += 1;
      hasUncaught ||= reportsUncaught(line.text);
      // A frame such as `zap.(*Logger).Panic(…)` belongs to the crash that was just reported.
      if (hasMatched && patterns === defaultPatterns && isStackTrace(line.text)) continue;
      if (!patterns.some((pattern) => pattern.test(line.text))) continue;
      if (context.isExcusedLine(log, line.number)) continue;
      const kind = patterns === defaultPatterns ? kindOfLine(line.text) : 'safety';
      // The kind `liveness` means a plain `FATAL` line.
      if (kind === 'liveness' && mayLogFatal) continue;
      hasMatched = true;
      figures.linesMatched += 1;
      const isCatchable = patterns === defaultPatterns && isAssertionError(line.text);
      if (mayCrash && isPlainCrash(line.text)) restartedCrashes.add(findingOf(log, line, kind));
      else (isCatchable ? assertions : nodeViolations).add(findingOf(log, line, kind));
    }
    const isCaught = assertions.kept.length > 0 && !hasUncaught && mayHaveCaught(log.node);
    for (const finding of assertions.kept)
      (isCaught ? caughtAssertions : nodeViolations).add(finding);
    for (const finding of nodeViolations.kept.toSorted((a, b) => lineOf(a) - lineOf(b)))
      violations.add(finding);
  }
  const findings = sampleFindings(
    violations.kept.toSorted((a, b) => Number(b.kind === 'safety') - Number(a.kind === 'safety')),
    findingsMax,
    context.stepOf,
  );
  const [first] = findings;
  // With a limit of 0, the sample has one finding for each different message.
  const warningFindings = [
    ...sampleFindings(caughtAssertions.kept, 0).map(asCaught),
    ...sampleFindings(restartedCrashes.kept, 0).map(asRestartedCrash),
  ];
  const excusedAs = restartedCrashes.kept.length === 0 ? 'reports a crash' : 'is a violation';
  const predicate = warningFindings.length === 0 ? 'matches' : excusedAs;
  return {
    checker: 'log-patterns',
    verdict: first === undefined ? valid : invalid(first.kind as InvalidKind),
    summary:
      first?.summary ?? `none of ${counted(figures.lines, 'line')} of nodes' logs ${predicate}`,
    findings: [...findings, ...warningFindings, ...sampleFindings(threadExceptions.kept, 0)],
    judged: figures.lines,
    figures,
  };
}

/** Collects the reports of race detectors, sanitizers and runtimes. */
function judgeReports(
  logs: readonly NodeLog[],
  patterns: readonly RegExp[],
  { linesBeforeLoad, isExcusedByDisk, isExcusedLine, stepOf }: LogContext,
): Record<'violations' | 'threadExceptions', FindingList> {
  const violations = findingList(stepOf);
  const threadExceptions = findingList();
  for (const log of logs) {
    const isJudged = (line: number) =>
      !isExcusedByDisk(log.node) && line > linesBeforeLoad(log) && !isExcusedLine(log, line);
    // A line that a pattern matches has a finding already, which `--known` files may list.
    const isMatched = (text: string, line: number) =>
      isJudged(line) && patterns.some((pattern) => pattern.test(text));
    for (const finding of reportFindings(log, isMatched)) {
      if (finding.kind !== 'note') violations.add(finding);
      else if (isJudged(lineOf(finding))) threadExceptions.add(finding);
    }
  }
  return { violations, threadExceptions };
}

interface FindingList {
  readonly kept: readonly Finding[];
  add(found: Finding): void;
}

const asRestartedCrash = (finding: Finding): Finding => ({
  ...asCaught(finding),
  type: 'logged-crash',
});

/**
 * Returns a list of bounded size. It keeps the first `findingsMax` findings, and after those only
 * the first of each message in each step. Messages beyond `titlesMax` become one finding.
 */
function findingList(stepOf?: StepOfFinding): FindingList {
  const kept: Finding[] = [];
  const seen = new Set<string>();
  const seenInSteps = new Set<string>();
  return {
    kept,
    add(found) {
      const hasRoom = seen.has(keyOf(found)) || seen.size < titlesMax;
      const finding = hasRoom ? found : tooMany(found.kind as InvalidKind);
      const inStep = `${stepOf?.(finding)} ${keyOf(finding)}`;
      if (kept.length < findingsMax || !seenInSteps.has(inStep)) kept.push(finding);
      seenInSteps.add(inStep);
      seen.add(keyOf(finding));
    },
  };
}

const lineOf = ({ details }: Finding): number =>
  (details as { readonly line: number } | undefined)?.line ?? Number.MAX_SAFE_INTEGER;

const keyOf = ({ kind, title }: Finding): string => `${kind} ${title}`;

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

const findingOf = (
  { node, file }: NodeLog,
  { number, text, next }: LogLine,
  kind: InvalidKind,
): Finding => ({
  type: 'log-pattern',
  title: messageTitle(next === undefined ? text : `${text} ${next}`) || '_',
  kind,
  // Older `--known` files match the quoted text, so its length must stay the same.
  summary: `node ${node} wrote on line ${number} of ${file}: ${text.slice(0, shownLengthMax)}`,
  ...(next !== undefined && { story: [`The log continues: ${next.slice(0, shownLengthMax)}`] }),
  entries: [],
  details: { node, file, line: number, text },
});

/** One finding for all messages beyond the limit, so that a CI gate cannot pass them unseen. */
const tooMany = (kind: InvalidKind): Finding => ({
  type: 'log-pattern',
  title: 'too many different messages',
  kind,
  summary: `more than ${titlesMax} different messages match; the others are not listed`,
  entries: [],
});

const findingsMax = 20;
const titlesMax = 200;
const lineLengthMax = 10_000;
const shownLengthMax = 120;
