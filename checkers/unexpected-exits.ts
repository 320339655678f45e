/**
 * unexpected-exits: no node exited unless a nemesis killed it.
 *
 * It reads the marks `node-exited` that the run adds to the history when it notices an exit. A
 * crash by itself loses no data, so it counts as a violation of liveness; lost data and wrong
 * answers are found by other checkers.
 */
import type { Checker } from '../src/core/seams/checker.ts';
import { type Entry, phaseProcess } from '../src/core/history/entry.ts';
import { marksIn } from '../src/core/history/entry-columns.ts';
import { messageTitle } from '../src/core/text/log-message.ts';
import { type Finding, invalid, valid } from '../src/core/findings/verdict.ts';
import { shortened } from '../src/core/text/visible-text.ts';

/** The `f` of the mark, whose value is `{ node, how, error }`. */
export const nodeExited = 'node-exited';

/** A node that exits by itself has given up or crashed: both are findings. */
export const unexpectedExits: Checker = {
  name: 'unexpected-exits',
  description: 'no node exited unless a nemesis killed it',
  check({ history }) {
    const findings = marksIn(history)
      .filter(({ process, f }) => process === phaseProcess && f === nodeExited)
      .map(toFinding);
    return {
      checker: 'unexpected-exits',
      verdict: findings.length === 0 ? valid : invalid('liveness'),
      summary: findings[0]?.summary ?? 'no node exited unexpectedly',
      findings,
    };
  },
};

interface NodeExit {
  readonly node: string;
  readonly how: string;
  /** The line of the node's log that says why; absent if there is none, and in older runs. */
  readonly error: unknown;
}

function toFinding({ index, value }: Entry): Finding {
  const exit = (value ?? {}) as Partial<NodeExit>;
  const { node = 'without a name', how = 'unknown how' } = exit;
  const error = typeof exit.error === 'string' ? exit.error : '';
  // The semicolon matters: older `--known` files match the summary up to it.
  const logged = error === '' ? '' : `; it logged: ${shortened(error, shownLengthMax)}`;
  return {
    type: 'unexpected-exit',
    title: `${how}: ${messageTitle(error) || 'cause unknown'}`,
    kind: 'liveness',
    summary: `node ${node} exited unexpectedly: ${how}${logged}`,
    entries: [index],
  };
}

const shownLengthMax = 300;
