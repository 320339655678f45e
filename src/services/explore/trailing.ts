/**
 * Classifies the statements that a response does not wait for. Such a trailing statement is sent by
 * the request after its response, or by a worker. It is slow if a short wait after the response
 * could miss it, and otherwise prompt.
 */
import type { Statement } from '../../core/model/explore.ts';
import { nsPerMs } from '../../core/time.ts';

/** How many milliseconds without a statement end a request, by its trailing statements. */
export const quietMsByTrailing = { none: 2, prompt: 25, slow: 300 };
/** A trailing statement is slow after a silence that would have ended the wait for prompt ones. */
const promptSilenceNsMax = quietMsByTrailing.prompt * nsPerMs;
/** Even without such a silence, a statement is slow if it comes this long after the response. */
const promptDelayNsMax = 75 * nsPerMs;

const isFromWorker = ({ actor }: Statement): boolean => actor === undefined;

export const isTrailing = (statement: Statement): boolean =>
  statement.isLate === true || isFromWorker(statement);

/**
 * All statements of workers are slow, and so is everything from the request's first slow one. If
 * none precedes the response, their delay is unknown, and they all count as slow.
 */
export function slowStatementsOf(statements: readonly Statement[]): Statement[] {
  // The end of the last statement before the response approximates the time of the response.
  const respondedNs = statements.findLast(({ isLate }) => !isLate)?.endedNs ?? 0;
  const firstSlowIndex = statements.findIndex(({ isLate: followsResponse, arrivedNs }, index) => {
    const previousEndedNs = statements[index - 1]?.endedNs ?? 0;
    const followsSilence = arrivedNs > previousEndedNs + promptSilenceNsMax;
    const isLongAfterResponse = arrivedNs > respondedNs + promptDelayNsMax;
    return followsResponse && (followsSilence || isLongAfterResponse);
  });
  if (firstSlowIndex === -1) return statements.filter(isFromWorker);
  return statements.filter((each, index) => isFromWorker(each) || index >= firstSlowIndex);
}
