/**
 * The `unexpected-exits` checker: no node exited unless a nemesis killed it.
 *
 * It reads the `node-exited` marks that the run adds to the history when it notices an exit. A
 * crash alone loses no data, so it counts as a violation of liveness; lost data and wrong results
 * are found by other checkers. An exit that a restart policy covers is a warning. A node that keeps
 * exiting fails the check of recovery.
 */
import type { Checker } from '../src/core/seams/checker.ts';
import { fields } from '../src/core/data/fields.ts';
import { type Entry, phaseProcess } from '../src/core/history/entry.ts';
import { marksIn } from '../src/core/history/entry-columns.ts';
import { messageTitle } from '../src/core/text/log-message.ts';
import { type Finding, invalid, valid } from '../src/core/findings/verdict.ts';
import { shortened } from '../src/core/text/visible-text.ts';
import { counted } from './claims/shown.ts';

/** The `f` of the mark for an unexpected exit. Its value is `{ node, how, error, outcome }`. */
export const nodeExited = 'node-exited';
/** The `f` of the mark for a node that is ready again after an exit. Its value is `{ node }`. */
export const nodeRecovered = 'node-recovered';
/**
 * The `f` of the mark for a node that turned out to be a job, a program that runs once and exits
 * with 0. Its value is `{ node }`.
 */
export const jobFinished = 'job-finished';

/** Whether the entry is an exit after which the node's restart policy restarted it. */
export const isCoveredExit = ({ f, value }: Entry): boolean =>
  f === nodeExited && fields(value)['outcome'] === 'restarted';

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
      verdict: findings.length === 0 ? valid : invalid('liveness'),
      summary:
        findings[0]?.summary ??
        (covered.size > 0 ? 'restart policies covered all exits' : 'no node exited unexpectedly'),
      findings: [...findings, ...covered.values().map(restartWarning), ...lateJobs.map(jobWarning)],
    };
  },
};

interface NodeExit {
  readonly node: string;
  /** Its exit code or signal, in words. */
  readonly how: string;
  /** The line of the node's log that says why; absent if there is none, and in older runs. */
  readonly error: unknown;
  /** What the run made of the exit, such as `restarted` or `maybe-job`. */
  readonly outcome: unknown;
}

function toFinding({ index, value }: Entry): Finding {
  const exit = (value ?? {}) as Partial<NodeExit>;
  const { node = 'without a name', how = 'unknown how' } = exit;
  const error = typeof exit.error === 'string' ? exit.error : '';
  // Keep the semicolon. Users list accepted findings in `--known` files, and older ones match the
  // summary up to it.
  const logged = error === '' ? '' : `; it logged: ${shortened(error, shownLengthMax)}`;
  const hint = exit.outcome === 'maybe-job' ? `; ${jobHint}` : '';
  return {
    type: 'unexpected-exit',
    title: `${how}: ${messageTitle(error) || 'cause unknown'}`,
    kind: 'liveness',
    summary: `node ${node} exited unexpectedly: ${how}${logged}${hint}`,
    entries: [index],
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
const shownLengthMax = 300;
