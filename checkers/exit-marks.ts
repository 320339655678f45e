/** The marks that a run writes when a node exits by itself, and when it is ready again. */
import { fields } from '../src/core/data/fields.ts';
import type { Entry } from '../src/core/history/entry.ts';
import { messageTitle } from '../src/core/text/log-message.ts';
import { shortened } from '../src/core/text/visible-text.ts';

/**
 * The `f` of the mark for a restarted node that exited before it was ready, and is launched again.
 * Its value is `{ node, how, error }`.
 */
export const startFailed = 'node-start-failed';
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

interface NodeExit {
  readonly node: string;
  /** Its exit code or signal, in words. */
  readonly how: string;
  /** The line of the node's log that says why; absent if there is none, and in older runs. */
  readonly error: unknown;
}

const shownLengthMax = 300;

/** The node of an exit, and why it exited: as a finding's `title`, and for its summary. */
export function describeExit({ value }: Entry): Record<'node' | 'title' | 'cause', string> {
  const exit = (value ?? {}) as Partial<NodeExit>;
  const { node = 'without a name', how = 'unknown how' } = exit;
  const error = typeof exit.error === 'string' ? exit.error : '';
  // Keep the semicolon. Users list accepted findings in `--known` files, and older ones match the
  // summary up to it.
  const logged = error === '' ? '' : `; it logged: ${shortened(error, shownLengthMax)}`;
  return { node, title: `${how}: ${messageTitle(error) || 'cause unknown'}`, cause: how + logged };
}
