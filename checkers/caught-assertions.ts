/**
 * Decides whether an assertion error in a node's log may be ordinary input validation: some
 * services validate requests with `assert`, log the error and respond with 4xx. Log lines have no
 * times that would match them to requests, so this is decided for a node as a whole.
 */
import type { Entry } from '../src/core/history/entry.ts';
import { eachEntry } from '../src/core/history/entry-columns.ts';
import { actionsIn } from '../src/core/history/performed-actions.ts';
import type { CheckInput } from '../src/core/seams/checker.ts';
import { replyIn } from '../src/core/history/request-line.ts';
import { undisturbedActions } from './actions/undisturbed.ts';
import { fieldOf } from './availability/marks.ts';
import { nodeExited } from './exit-marks.ts';

/**
 * Whether the node's assertion errors may have come from rejecting bad requests. That requires that
 * the node never exited, and that some request got a 4xx other than the timeouts 408 and 499. It is
 * false if there was a 500 that no fault explains, which is how a framework reports an uncaught
 * assertion.
 */
export function mayHaveRefused(input: CheckInput, marks: readonly Entry[], node: string): boolean {
  if (marks.some((mark) => mark.f === nodeExited && fieldOf(mark, 'node') === node)) return false;
  const calm = undisturbedActions(actionsIn(eachEntry(input.history)), marks, input);
  if (calm.some(({ requests }) => requests.some((line) => replyIn(line) === '500'))) return false;
  for (const { requests } of eachEntry(input.history))
    if (requests?.some((line) => /^4(?!08|99)\d\d\b/.test(replyIn(line)))) return true;
  return false;
}
