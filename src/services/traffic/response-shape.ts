/**
 * Decides whether a response is a success. The status is not enough: a form refuses with 200, an
 * expired session redirects to the login, and RPC reports errors in its body. So a response is
 * compared with the recorded one.
 */
import { fields } from '../../core/data/fields.ts';
import { present } from '../../core/data/present.ts';
import { reportsErrors } from './rpc-bodies.ts';
import type { Reply } from '../../core/model/explore.ts';
import type { ResponseShape } from '../../core/model/traffic.ts';
import { isJsonRecord, jsonOfBody } from './json-body.ts';
import { headerOf, type TrafficRequest, type TrafficResponse } from './messages.ts';

const withErrors = 'with errors';

const withErrorPage = 'with an error page';
/** PHP and CGI programs print a crash into a page whose status is already 200. */
const crashMessage =
  /\b(?:Internal (?:Server )?Error|Fatal error|Uncaught \w*(?:Exception|Error)|SQLSTATE|database error|Traceback \(most recent)\b/i;

const isRedirect = (status: number): boolean => status >= 300 && status < 400;

export function responseShapeOf(request: TrafficRequest, response: TrafficResponse): ResponseShape {
  const { status } = response;
  if (status >= 400) return { status };
  if (isRedirect(status)) {
    const path = headerOf(response, 'location')?.replace(/^https?:\/\/[^/]*|[?#].*/gs, '');
    return { status, ...present({ location: path?.replaceAll(/(?<=^|\/)[^/\d]*\d[^/]*/g, '*') }) };
  }
  const body = jsonOfBody(response.body);
  if (body === undefined && crashMessage.test(response.body.toString('latin1')))
    return { status, problem: withErrorPage };
  const hasErrors = reportsErrors(`${request.method} ${request.target}`, body);
  return { status, ...present({ problem: hasErrors ? withErrors : problemIn(body) }) };
}

/** Looks at the body itself, and at the result of each GraphQL field. */
function problemIn(body: unknown): string | undefined {
  const results = Object.values(fields(fields(body)['data'])).filter(isJsonRecord);
  for (const result of [fields(body), ...results]) {
    const denied = ['success', 'ok', 'result'].find((name) => result[name] === false);
    if (denied !== undefined) return `with ${denied}: false`;
    const named = ['error', 'errors', 'errorCode', 'userErrors'].find((name) =>
      hasContent(result[name]),
    );
    if (named !== undefined) return `with ${named === 'errors' ? 'a list of errors' : named}`;
    if (/^(?:error|fail|failed|failure)$/i.test(String(result['status']))) return 'with an error';
  }
  return undefined;
}

const hasContent = (value: unknown): boolean =>
  typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : Boolean(value);

export const describeShape = ({ status, location, problem }: ResponseShape): string =>
  [status, location && `to ${location}`, problem].filter(Boolean).join(' ');

/** Whether the recording may show a success. Only its changed rows can prove that. */
export const maySucceed = ({ status, problem }: ResponseShape): boolean =>
  status < 400 && problem !== withErrors;

/** 200 and 201 are alike, because an upsert gives either. */
export const isSameShape = (one: ResponseShape, other: ResponseShape): boolean =>
  (one.status === other.status || (one.status < 300 && other.status < 300)) &&
  one.location === other.location &&
  one.problem === other.problem;

/** Classifies a live response to a request that had succeeded with the `recorded` one. */
export function replyFrom(live: ResponseShape, recorded: ResponseShape): Reply {
  const { status, problem } = live;
  if (isSameShape(live, recorded)) return { outcome: 'accepted', status: String(status) };
  // A proxy may send 408 or 499 after passing the request on.
  const isRefusal = status >= 400 && status < 500 && status !== 408 && status !== 499;
  const hasFailed =
    status >= 400 ? !isRefusal : problem === withErrors || problem === withErrorPage;
  const outcome = hasFailed ? 'failed' : 'refused';
  return { outcome, status: describeShape(live) };
}
