/**
 * Judges the crashes that the nodes' logs report, from their first line to their last.
 *
 * A crash is a violation, also in a child process or a thread, unless the table of excuses covers
 * it or the user has declared it acceptable. A restart policy is such a declaration for the exits
 * that it has covered, unless they report broken state.
 */
import { fields } from '../../src/core/data/fields.ts';
import { isExcusedBy } from '../../src/core/faults/excuses.ts';
import { type Evidence, gradeOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import type { CheckInput, NodeLog } from '../../src/core/seams/checker.ts';
import { type CrashReport, crashReportsIn } from '../../src/core/text/crash-reports.ts';
import { explainsExit } from '../../src/core/text/exit-crash.ts';
import { rolesIn } from '../availability/roles.ts';
import { mayHaveRefused } from '../caught-assertions.ts';
import { exitOf, isCoveredExit, nodeExited, startFailed } from '../exit-marks.ts';
import { excusePeriods, reportToExitNsMax } from './excuse-periods.ts';
import { periodsOfLines } from './line-ranges.ts';
import { lineFinding } from './line-finding.ts';

/** What the history shows about one node. */
interface NodeFacts {
  readonly exits: readonly Entry[];
  readonly isReplicated: boolean;
  /** Whether it may have caught an assertion error to refuse a request. */
  readonly mayHaveCaught: () => boolean;
}

/** Returns a function that yields the findings of a log. */
export function crashJudge(
  input: CheckInput,
  marks: readonly Entry[],
): (log: NodeLog, linesBeforeLoad: number) => Generator<Finding, void> {
  const { originNs } = input.history.header;
  const periodsOf = excusePeriods(marks);
  return function* (log, linesBeforeLoad) {
    const facts = factsOf(input, marks, log.node);
    const excusesAt = periodsOfLines(log, periodsOf(log.node), originNs);
    const beforeExits = facts.exits.map((mark) => ({
      mark,
      // The exits during the cluster's start are marked when it is up.
      fromNs: isBeforeLoad(mark, marks) ? -Infinity : mark.timeNs - reportToExitNsMax,
      toNs: mark.timeNs,
    }));
    const exitsAfter = periodsOfLines(log, beforeExits, originNs);
    for (const logged of crashReportsIn(log.lines)) {
      const ends = exitsAfter(logged.line)
        .map(({ mark }) => mark)
        .filter((mark) => explainsExit(logged, exitOf(mark)));
      const report: CrashReport = ends.length > 0 ? { ...logged, casualty: 'process' } : logged;
      const exit = ends[0]?.f === nodeExited ? ends[0] : undefined;
      // Libraries log the assertion errors that they catch while they probe their environment.
      const assertsUnderLoad = report.symptom === 'assertion' && report.line > linesBeforeLoad;
      if (report.casualty === 'unknown' && !assertsUnderLoad) continue;
      // The runtime has already asked the table about an exit that it has marked.
      const isExcused = () =>
        excusesAt(report.line).some(({ cause }) => isExcusedBy(cause, report));
      if (exit === undefined && isExcused()) continue;
      yield findingOf(log, report, exit, facts);
    }
  };
}

const isBeforeLoad = ({ index }: Entry, marks: readonly Entry[]): boolean =>
  marks.some((mark) => mark.f === 'load' && mark.index > index);

const exitMarks = new Set([nodeExited, startFailed]);

function factsOf(input: CheckInput, marks: readonly Entry[], node: string): NodeFacts {
  let mayHaveCaught: boolean | undefined;
  const phases = marks.filter(({ process }) => process === phaseProcess);
  return {
    exits: phases.filter(({ f, value }) => exitMarks.has(f) && fields(value)['node'] === node),
    isReplicated: rolesIn(phases, [node])[0]?.replicated !== false,
    mayHaveCaught: () => (mayHaveCaught ??= mayHaveRefused(input, marks, node)),
  };
}

/** `PANIC:  ` is PostgreSQL's. */
const reportsBrokenState = (message: string): boolean =>
  message.includes('PANIC:  ') ||
  /corrupt|inconsisten|invariant|mismatch|checksum|diverge|split.brain|data loss|lost data/i.test(
    message,
  );

function judge(
  { symptom, casualty, message }: CrashReport,
  exit: Entry | undefined,
  { exits, isReplicated, mayHaveCaught }: NodeFacts,
): Evidence & { readonly type: string } {
  if (casualty === 'unknown' && mayHaveCaught()) return { type: 'caught-assertion', harm: 'none' };
  const harm = symptom === 'assertion' || symptom === 'panic' ? 'broken-invariant' : 'crash';
  // Only the first exit of a crash loop is marked as covered.
  const wasRestarted = casualty === 'process' && (exit ? [exit] : exits).some(isCoveredExit);
  const isPlainPanic = symptom === 'panic' && !isReplicated && !reportsBrokenState(message);
  if (wasRestarted && (harm === 'crash' || isPlainPanic))
    return { type: 'logged-crash', harm, isDeclared: true };
  const isOfThread = casualty === 'thread' && symptom === 'exception';
  return { type: isOfThread ? 'thread-exception' : 'log-pattern', harm };
}

/** A long path may come before the condition. */
const conditionLengthMax = 300;

function findingOf(
  log: NodeLog,
  report: CrashReport,
  exit: Entry | undefined,
  facts: NodeFacts,
): Finding {
  const { symptom, line, firstLine, message, culprit, isBareSignal } = report;
  const { type, ...evidence } = judge(report, exit, facts);
  const quoted = lineFinding(log, line, message, conditionLengthMax);
  const title = `${quoted.title}${culprit === undefined ? '' : ` in ${culprit}`}`;
  const position = `on line ${line} of ${log.file}`;
  return {
    ...quoted,
    ...gradeOf(evidence),
    type,
    title,
    ...(type === 'thread-exception' && {
      summary: `a thread of node ${log.node} had an uncaught exception, ${position}: ${quoted.title}`,
    }),
    details: {
      ...quoted.details,
      text: firstLine,
      message,
      symptom,
      ...(isBareSignal && { isBareSignal }),
      ...(exit && { exit: exit.index }),
    },
  };
}
