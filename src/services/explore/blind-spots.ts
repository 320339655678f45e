/**
 * Finds the reasons why `dsp explore` could miss a bug in a request. They come from the survey, the
 * first phase, which sends each request without any fault. Each reason makes the request
 * inconclusive, so that it cannot pass without having been tested.
 */
import { bareName } from '../../../checkers/explore/names.ts';
import { isServiceCall } from '../../wire/protocols/registry.ts';
import { type DatabaseSchema, statementAccess } from './footprint.ts';
import { isAcceptedInSurvey, type SurveyedRequest } from './survey.ts';
import { receiverOfUnreadLink } from '../../core/model/exchange.ts';

type BlindSpot = readonly [type: string, why: string];

/**
 * Lists the blind spots of one request. It applies to every request of the selected actions, even
 * one for which no race or failure is planned. `backgroundWrites` lists the tables and columns that
 * change while the service is idle. `hasReaders` says whether the workload has a read-only action,
 * whose result could show a change in Redis.
 */
export function blindSpotsOf(
  request: SurveyedRequest,
  backgroundWrites: readonly string[],
  hasReaders: boolean,
  { tables }: DatabaseSchema,
): BlindSpot[] {
  const { line, observed, unreadLinks, isRead, isEndless, writes, changesRows } = request;
  const spots = unreadLinks.map((link): BlindSpot => ['unread-link', describeUnreadLink(link)]);
  for (const crash of request.crashes) spots.push(['crash', describeStrayCrash(crash)]);
  if (!isAcceptedInSurvey(request)) {
    const why = `${line} gets ${observed.replies[0]!.status}, alone and after the other actions`;
    spots.push(['never-succeeds', `${why}: create what it needs in prepare`]);
  }
  if (changesRows && unreadLinks.length === 0 && observed.statements.length === 0)
    spots.push([
      'unseen-statements',
      'it changes rows, but dsp saw no statement that it could hold or fail',
    ]);
  if (isEndless)
    spots.push([
      'background-work',
      'its work after the response does not end: add explore.settled to the workload',
    ]);
  const uncomparedName = backgroundWrites.find((name) =>
    writesTo(request, name, Object.hasOwn(tables, name)),
  );
  if (uncomparedName !== undefined) {
    const why = `it writes ${uncomparedName}, which also changes while the service is idle`;
    spots.push([
      'not-compared',
      `${why}: stop that job, or add '${uncomparedName}' to explore.ignore`,
    ]);
  }
  // A write that is neither to a row nor a call to another service went to Redis.
  const callsRole = observed.statements.some(({ protocol }) => isServiceCall(protocol));
  if (writes && !isRead && !changesRows && !callsRole && !hasReaders)
    spots.push([
      'not-compared',
      'it changes only Redis, which is not compared: add an action that reads its effect',
    ]);
  return spots;
}

/**
 * Whether an unread link only carries messages to workers: a request has used its receiver and no
 * other unread one, and a worker has then written without any poll or callback. Any other link may
 * hide data, which makes its request inconclusive.
 */
export const isLinkToBroker = (link: string, requests: readonly SurveyedRequest[]): boolean =>
  requests.some(({ unreadLinks, work }) => {
    const jobs = work?.statements.filter(({ actor }) => actor === undefined) ?? [];
    const receivers = new Set(unreadLinks.map(receiverOfUnreadLink));
    const isOnlyReceiver = receivers.size === 1 && receivers.has(receiverOfUnreadLink(link));
    const isPushed = !jobs.some(({ isPoll, isCallback }) => isPoll ?? isCallback);
    return isOnlyReceiver && isPushed && jobs.some((job) => statementAccess(job).kind === 'write');
  });

export const describeUnreadLink = (link: string): string => `dsp cannot read the link ${link}`;

export const describeStrayCrash = (crash: string): string => `outside any trial, ${crash}`;

/** Whether a statement of the request itself writes `name`, a table or a `table.column`. */
function writesTo({ observed }: SurveyedRequest, name: string, isTable: boolean): boolean {
  // A statement without an actor came from a worker. `assigns` lists the columns that it sets.
  const accesses = observed.statements
    .filter(({ actor }) => actor !== undefined)
    .map(statementAccess);
  return accesses.some(({ writes, assigns = [] }) =>
    writes.some(
      (table) =>
        (isTable && bareName(name) === bareName(table)) ||
        assigns.some((column) => `.${name}`.endsWith(`.${table}.${column}`)),
    ),
  );
}
