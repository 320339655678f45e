/** The marks that a run writes when a node exits by itself, and when it is ready again. */
import { fields } from '../src/core/data/fields.ts';
import { unknownCause } from '../src/core/findings/finding-cause.ts';
import type { Entry } from '../src/core/history/entry.ts';
import type { ProcessExit } from '../src/core/text/exit-crash.ts';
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

/** A mark of an older run has no `error`. */
export function exitOf({ value }: Entry): ProcessExit & { readonly node: string } {
  const { node, how, error } = fields(value);
  return {
    node: typeof node === 'string' ? node : 'without a name',
    how: typeof how === 'string' ? how : 'unknown how',
    error: typeof error === 'string' ? error : undefined,
  };
}

const shownLengthMax = 300;

/** The node of an exit, and why it exited: as a finding's `title`, and for its summary. */
export function describeExit(mark: Entry): Record<'node' | 'title' | 'cause', string> {
  const { node, how, error = '' } = exitOf(mark);
  // Keep the semicolon. Users list accepted findings in `--known` files, and older ones match the
  // summary up to it.
  const logged = error === '' ? '' : `; it logged: ${shortened(error, shownLengthMax)}`;
  return { node, title: `${how}: ${messageTitle(error) || unknownCause}`, cause: how + logged };
}
