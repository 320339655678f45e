/**
 * Reports server errors that no fault explains. They violate no guarantee, so they are warnings. If
 * most actions get a server error or no response, the run has tested little and is `unknown`.
 */
import { gradeOf } from '../../src/core/findings/grades.ts';
import { largestGroup } from '../../src/core/data/largest-group.ts';
import { type Finding, unknown, valid } from '../../src/core/findings/verdict.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import { actionMarks } from '../../src/core/model/action-marks.ts';
import type { CheckInput } from '../../src/core/seams/checker.ts';
import { messageTitle } from '../../src/core/text/log-message.ts';
import { grouped } from '../../src/core/text/numbers.ts';
import { shortened } from '../../src/core/text/visible-text.ts';
import { isReplyLost, replyIn } from '../../src/core/history/request-line.ts';
import { loggedError } from './logged-error.ts';
import type { PartialResult } from './parts.ts';
import { undisturbedActions } from './undisturbed.ts';

interface ServerError {
  readonly action: PerformedAction;
  readonly request: string;
  readonly status: number;
  readonly body: string;
}

/**
 * The run is `unknown` only if at least this many undisturbed actions failed. Faults may leave few
 * actions undisturbed, and most of a few can fail by chance.
 */
const failuresMin = 10;
const entriesMax = 20;

/**
 * Returns at most one part of the `actions` checker's result. It has a warning for each pair of
 * action name and status. Only calm actions count: those that no fault can have disturbed.
 */
export function serverErrors(
  marks: readonly Entry[],
  actions: readonly PerformedAction[],
  input: CheckInput,
): PartialResult[] {
  const recorded = actionMarks(marks, 'server-error');
  if (recorded.length === 0 && !actions.some(gotNoResponse)) return [];
  const calm = undisturbedActions(actions, marks, input);
  const byId = new Map(calm.map((action) => [action.id, action]));
  const errors = recorded.flatMap(({ id = -1, request = '', status = 0, body = '' }) => {
    const action = byId.get(id);
    // A status below 500 is a 2xx response with GraphQL or JSON-RPC errors. These may be ordinary
    // refusals, so they count only if the action did not handle them.
    if (action === undefined || (status < 500 && !endedWithStatus(action))) return [];
    return [{ action, request, status, body }];
  });
  const findings = [...Map.groupBy(errors, ({ action, status }) => `${action.action} ${status}`)]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .map(([title, group]) => warningOf(title, group, calm, input));
  const failed = new Set([
    ...errors.map(({ action }) => action).filter(endedWithStatus),
    ...calm.filter(gotNoResponse),
  ]).size;
  if (failed < failuresMin || failed * 2 <= calm.length)
    return findings.length === 0
      ? []
      : [{ verdict: valid, summary: 'some actions got server errors without a fault', findings }];
  const summary = `most actions fail without a fault: ${grouped(failed)} of ${grouped(calm.length)} got a server error or no response`;
  return [{ verdict: unknown('vacuous'), summary, findings, mostActionsFail: true }];
}

/**
 * Whether the action failed because its last request was reset or got no reply. That counts towards
 * the share of failed actions, but gives no warning, because a correct server may close an idle
 * connection just as a request arrives.
 */
const gotNoResponse = ({ outcome, requests }: PerformedAction): boolean =>
  outcome !== 'ok' && isReplyLost(replyIn(requests.at(-1)));

/** Whether the action ended with the error of a 5xx response, or of a 2xx one with errors. */
const endedWithStatus = ({ error = '' }: PerformedAction): boolean => /\bHTTP [25]\d\d/.test(error);

/** Builds the warning for the errors of one action name and status, with a typical example. */
function warningOf(
  title: string,
  errors: readonly ServerError[],
  calm: readonly PerformedAction[],
  input: CheckInput,
): Finding {
  const typical = largestGroup(errors, ({ body }) => messageTitle(body));
  const { action, request, status, body } = typical[0]!;
  const affected = [...new Set(errors.map((each) => each.action))];
  const attempts = calm.filter((each) => each.action === action.action).length;
  const problem = status < 500 ? `errors in a ${status}` : status;
  // The title of an error page often repeats the status.
  const response = body.startsWith(`${status} `) ? body : `${status} ${body}`;
  const example = `${request} → ${shortened(response, 100)}`.trimEnd();
  const logged = loggedError(
    typical.map((each) => each.action),
    input,
  );
  return {
    type: 'server-error',
    title,
    ...gradeOf({ harm: 'none' }),
    summary: `${action.action} got ${problem} in ${grouped(affected.length)} of ${grouped(attempts)} attempts with no fault on their path: ${example}${logged === undefined ? '' : `; ${logged}`}`,
    entries: affected.slice(0, entriesMax).map(({ index }) => index),
  };
}
