/** Classifies a response by its status, and by what the action did with it. */
import type { Reply } from '../../core/model/explore.ts';
import { withErrors } from '../exchange.ts';
import { reportsErrors } from '../http-body.ts';
import type { Execution, Received } from './execution.ts';

export const timedOut = new Error('timeout');

/** `seenBy` is an execution that has received this response to its request `index`. */
export function replyOf(
  line: string,
  { response }: Received,
  index: number,
  seenBy: Execution | undefined,
): Reply {
  if (response instanceof Error)
    return { outcome: response === timedOut ? 'timeout' : 'failed', status: 'no reply' };
  const code = String(response.status);
  if (response.status >= 400)
    return { outcome: /^(5..|408|499)$/.test(code) ? 'failed' : 'refused', status: code };
  const status =
    seenBy?.exchanges[index]!.reply ??
    code + (reportsErrors(line, response.body) ? withErrors : '');
  const error = seenBy?.ending?.error;
  if (error?.type === 'fail') return { outcome: 'refused', status: `${code} ${reasonOf(error)}` };
  const hasFailed = error !== undefined && (seenBy?.assertion ?? seenBy?.bug) === undefined;
  return { outcome: hasFailed || status !== code ? 'failed' : 'accepted', status };
}

/** For an action that counts as one request. */
export function replyOfWhole({ ending, assertion }: Execution): Reply {
  if (ending === undefined) return { outcome: 'timeout', status: 'no reply' };
  if (assertion !== undefined) return { outcome: 'accepted', status: 'ok', assertion };
  const { error } = ending;
  if (error === undefined) return { outcome: 'accepted', status: 'ok' };
  return { outcome: error.type === 'fail' ? 'refused' : 'failed', status: reasonOf(error) };
}

/** Statuses are compared between trials, in which generated ids differ. */
const reasonOf = ({ message }: Error): string =>
  message.replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));
