/**
 * The `unexpected-exits` checker: no node exited unless a nemesis killed it.
 *
 * It reads the `node-exited` marks that the run adds for each exit without an excuse. A
 * crash alone loses no data, so it counts as a violation of liveness; lost data and wrong results
 * are found by other checkers. An exit that a restart policy covers is a warning. A node that keeps
 * exiting is in a crash loop (`loops/`).
 */
import type { Checker } from '../src/core/seams/checker.ts';
import { fields } from '../src/core/data/fields.ts';
import { type Entry, phaseProcess } from '../src/core/history/entry.ts';
import { marksIn } from '../src/core/history/entry-columns.ts';
import { gradeOf, verdictOf } from '../src/core/findings/grades.ts';
import type { Finding } from '../src/core/findings/verdict.ts';
import { crashOfExit } from '../src/core/text/exit-crash.ts';
import { counted } from './claims/shown.ts';
import { crashedShutdowns } from './crashes/crashed-shutdowns.ts';
import { type ExcusePeriod, excusePeriods } from './crashes/excuse-periods.ts';
import { describeExit, exitOf, isCoveredExit, jobFinished, nodeExited } from './exit-marks.ts';

/** A node that exits unexpectedly has given up or crashed. Both are findings. */
export const unexpectedExits: Checker = {
  name: 'unexpected-exits',
  description: 'no node exited unless a nemesis killed it',
  check({ history }) {
    const allMarks = marksIn(history);
    const marks = allMarks.filter(({ process }) => process === phaseProcess);
    const periodsOf = excusePeriods(allMarks);
    const findings = marks
      .filter((mark) => mark.f === nodeExited && !isCoveredExit(mark))
      .map((mark) => withFullDisk(toFinding(mark), mark, periodsOf))
      .concat(crashedShutdowns(allMarks, history.header.originNs, periodsOf));
    const covered = Map.groupBy(marks.filter(isCoveredExit).map(toFinding), ({ title }) => title);
    const loadIndex = marks.find(({ f }) => f === 'load')?.index ?? Infinity;
    const lateJobs = marks.filter(({ f, index }) => f === jobFinished && index > loadIndex);
    return {
      checker: 'unexpected-exits',
      verdict: verdictOf(findings),
      summary:
        findings[0]?.summary ??
        (covered.size > 0 ? 'restart policies covered all exits' : 'no node exited unexpectedly'),
      findings: [...findings, ...covered.values().map(restartWarning), ...lateJobs.map(jobWarning)],
    };
  },
};

function toFinding(mark: Entry): Finding {
  const { node, title, cause } = describeExit(mark);
  const hint = fields(mark.value)['outcome'] === 'maybe-job' ? `; ${jobHint}` : '';
  return {
    type: 'unexpected-exit',
    title,
    ...gradeOf({ harm: 'crash' }),
    summary: `node ${node} exited unexpectedly: ${cause}${hint}`,
    entries: [mark.index],
  };
}

/**
 * Says why a full disk has not excused the exit. A node that has written no error may log to a
 * file, so dsp cannot tell whether it has stopped because of the disk.
 */
function withFullDisk(
  finding: Finding,
  mark: Entry,
  periodsOf: (node: string) => readonly ExcusePeriod[],
): Finding {
  const exit = exitOf(mark);
  const wasFull = periodsOf(exit.node).some(
    ({ cause, fromNs, toNs }) =>
      cause === 'full-disk' && fromNs <= mark.timeNs && mark.timeNs <= toNs,
  );
  if (!wasFull) return finding;
  const isSilent = exit.error === undefined && crashOfExit(exit, []).symptom === 'exit';
  if (!isSilent) return { ...finding, story: [fullDiskRule] };
  return {
    ...finding,
    ...gradeOf({ harm: 'crash', isInDoubt: true }),
    summary: `${finding.summary}; its disk was full, but it logged no error to stdout or stderr`,
  };
}

const fullDiskRule =
  'A full disk excuses only an exit whose message names it, and never a memory fault.';

const restartWarning = (exits: readonly Finding[]): Finding => ({
  ...exits[0]!,
  type: 'restarted-exit',
  ...gradeOf({ harm: 'crash', isDeclared: true }),
  summary: `the restart policy covered ${counted(exits.length, 'exit')}: ${exits[0]!.summary}`,
});

const jobWarning = ({ index, value }: Entry): Finding => ({
  type: 'late-job',
  title: 'a service exited with 0 during the load',
  ...gradeOf({ harm: 'none' }),
  summary: `${String(fields(value)['node'])} exited with 0 during the load; ${jobHint}`,
  entries: [index],
});

const jobHint = 'if it is meant to run once, set job: true in its role';
