/**
 * Classifies a response for an exploration, by its status and by what the action did with it. A 200
 * counts as refused if the action then calls `fail`.
 */
import { digestOfBody } from '../../../../checkers/explore/body-digest.ts';
import { reportsErrors } from '../../traffic/rpc-bodies.ts';
import type { Reply } from '../../../core/model/explore.ts';
import { errorsSuffix } from '../exchange.ts';
import type { ActionExecution, ReceivedResponse } from './execution.ts';

export const timedOut = new Error('timeout');

/**
 * Classifies the response to the request `line`, such as `POST /orders`. `seenBy` is an execution
 * of the action that got this response to its request number `index`.
 */
export function replyOf(
  line: string,
  { response }: ReceivedResponse,
  index: number,
  seenBy: ActionExecution | undefined,
): Reply {
  if (response instanceof Error)
    return { outcome: response === timedOut ? 'timeout' : 'failed', status: 'no reply' };
  const code = String(response.status);
  if (response.status >= 400)
    // A 4xx is a refusal, except that a proxy may send 408 or 499 after passing the request on.
    return { outcome: /^(5..|408|499)$/.test(code) ? 'failed' : 'refused', status: code };
  // `status` is the code, followed by " with errors" if the body has GraphQL or JSON-RPC errors.
  const status =
    seenBy?.exchanges[index]!.reply ??
    code + (reportsErrors(line, response.body) ? errorsSuffix : '');
  const error = seenBy?.ending?.error;
  if (error?.type === 'fail') return { outcome: 'refused', status: `${code} ${reasonOf(error)}` };
  // A failed assertion or a bug in the action does not mean that the request has failed.
  const hasFailed = error !== undefined && (seenBy?.assertion ?? seenBy?.bug) === undefined;
  return { outcome: hasFailed || status !== code ? 'failed' : 'accepted', status };
}

export const bodyDigestOf = ({ response }: ReceivedResponse): string | undefined =>
  response instanceof Error ? undefined : digestOfBody(response.body);

/** The reply of an action that counts as one request. */
export function replyOfWhole({ ending, assertion }: ActionExecution): Reply {
  if (ending === undefined) return { outcome: 'timeout', status: 'no reply' };
  if (assertion !== undefined) return { outcome: 'accepted', status: 'ok', assertion };
  const { error } = ending;
  if (error === undefined) return { outcome: 'accepted', status: 'ok' };
  return { outcome: error.type === 'fail' ? 'refused' : 'failed', status: reasonOf(error) };
}

/** Masks words with digits, because statuses are compared between trials, whose ids differ. */
const reasonOf = ({ message }: Error): string =>
  message.replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));
