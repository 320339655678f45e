/**
 * The `unexpected-exits` checker: no node exited unless a nemesis killed it.
 *
 * It reads the `node-exited` marks that the run adds to the history when it notices an exit. A
 * crash alone loses no data, so it counts as a violation of liveness; lost data and wrong results
 * are found by other checkers. An exit that a restart policy covers is a warning. A node that keeps
 * exiting is in a crash loop (`loops/`).
 */
import type { Checker } from '../src/core/seams/checker.ts';
import { fields } from '../src/core/data/fields.ts';
import { type Entry, phaseProcess } from '../src/core/history/entry.ts';
import { marksIn } from '../src/core/history/entry-columns.ts';
import { type Finding, invalid, valid } from '../src/core/findings/verdict.ts';
import { counted } from './claims/shown.ts';
import { describeExit, isCoveredExit, jobFinished, nodeExited } from './exit-marks.ts';

/** A node that exits unexpectedly has given up or crashed. Both are findings. */
export const unexpectedExits: Checker = {
  name: 'unexpected-exits',
  description: 'no node exited unless a nemesis killed it',
  check({ history }) {
    const marks = marksIn(history).filter(({ process }) => process === phaseProcess);
    const findings = marks
      .filter((mark) => mark.f === nodeExited && !isCoveredExit(mark))
      .map(toFinding);
    const covered = Map.groupBy(marks.filter(isCoveredExit).map(toFinding), ({ title }) => title);
    const loadIndex = marks.find(({ f }) => f === 'load')?.index ?? Infinity;
    const lateJobs = marks.filter(({ f, index }) => f === jobFinished && index > loadIndex);
    return {
      checker: 'unexpected-exits',
      verdict: findings.every(({ kind }) => kind === 'note') ? valid : invalid('liveness'),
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
    kind: 'liveness',
    summary: `node ${node} exited unexpectedly: ${cause}${hint}`,
    entries: [mark.index],
  };
}

const restartWarning = (exits: readonly Finding[]): Finding => ({
  ...exits[0]!,
  type: 'restarted-exit',
  kind: 'note',
  warning: true,
  summary: `the restart policy covered ${counted(exits.length, 'exit')}: ${exits[0]!.summary}`,
});

const jobWarning = ({ index, value }: Entry): Finding => ({
  type: 'late-job',
  title: 'a service exited with 0 during the load',
  kind: 'note',
  warning: true,
  summary: `${String(fields(value)['node'])} exited with 0 during the load; ${jobHint}`,
  entries: [index],
});

const jobHint = 'if it is meant to run once, set job: true in its role';
