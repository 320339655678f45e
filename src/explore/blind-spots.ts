/**
 * Finds the reasons why a request's trials could miss a bug, from what the survey saw. Each reason
 * makes the request inconclusive, so that it cannot pass without having been tested.
 */
import { isServiceCall } from '../core/protocols/registry.ts';
import { bareName, statementAccess } from './footprint.ts';
import { isAcceptedInSurvey, type SurveyedRequest } from './survey.ts';

type BlindSpot = readonly [type: string, why: string];

/**
 * Applies to every request of the selected actions, even one that is part of no subject.
 * `backgroundWrites` lists the tables and columns that change while the service is idle.
 */
export function blindSpotsOf(
  request: SurveyedRequest,
  backgroundWrites: readonly string[],
  hasReaders: boolean,
): BlindSpot[] {
  const { line, observed, unreadLinks, isRead, isOpenEnded, writes, changesRows } = request;
  const spots = unreadLinks.map((link): BlindSpot => ['unread-link', describeUnreadLink(link)]);
  if (!isAcceptedInSurvey(request)) {
    const why = `${line} gets ${observed.replies[0]!.status}, alone and after the other actions`;
    spots.push(['never-succeeds', `${why}: create what it needs in prepare`]);
  }
  if (isOpenEnded)
    spots.push([
      'background-work',
      'its work continues after the response: add explore.settled to the workload',
    ]);
  const hidden = backgroundWrites.find((name) => writesTo(request, name));
  if (hidden !== undefined) {
    const why = `it writes ${hidden}, which also changes while the service is idle`;
    spots.push(['not-compared', `${why}: stop that job, or add '${hidden}' to explore.ignore`]);
  }
  const callsRole = observed.statements.some(({ protocol }) => isServiceCall(protocol));
  if (writes && !isRead && !changesRows && !callsRole && !hasReaders)
    spots.push([
      'not-compared',
      'it changes only Redis, which is not compared: add an action that reads its effect',
    ]);
  return spots;
}

export const describeUnreadLink = (link: string): string => `dsp cannot read the link ${link}`;

/** Whether a statement of the request itself writes `name`, a table or a `table.column`. */
function writesTo({ observed }: SurveyedRequest, name: string): boolean {
  const accesses = observed.statements
    .filter(({ actor }) => actor !== undefined)
    .map(statementAccess);
  return accesses.some(({ writes, assigns = [] }) =>
    writes.some(
      (table) =>
        bareName(name) === bareName(table) ||
        assigns.some((column) => `.${name}`.endsWith(`.${table}.${column}`)),
    ),
  );
}
