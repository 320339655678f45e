/** Why the trials of a request would not show all its bugs. */
import { isServiceCall } from '../core/protocols/registry.ts';
import { accessBy, bareName } from './footprint.ts';
import { isAccepted, type SurveyedRequest } from './survey.ts';
import { unreadLink } from './subject-runner.ts';

type Doubt = readonly [type: string, why: string];

/** For every request of the selected actions, even one that is part of no subject. */
export function blindSpotsOf(
  request: SurveyedRequest,
  restless: readonly string[],
  hasReaders: boolean,
): Doubt[] {
  const { line, observed, unreadLinks: unread, isRead, isOpenEnded, writes, changesRows } = request;
  const doubts = unread.map((link): Doubt => ['unread-link', unreadLink(link)]);
  if (!isAccepted(request)) {
    const why = `${line} gets ${observed.replies[0]!.status}, alone and after the other actions`;
    doubts.push(['never-succeeds', `${why}: create what it needs in prepare`]);
  }
  if (isOpenEnded)
    doubts.push([
      'background-work',
      'its work continues after the response: add explore.settled to the workload',
    ]);
  const own = observed.statements.filter(({ actor }) => actor !== undefined).map(accessBy);
  const hidden = restless.find((place) =>
    own.some(({ writes: tables, assigns = [] }) =>
      tables.some(
        (table) =>
          bareName(place) === bareName(table) ||
          assigns.some((column) => `.${place}`.endsWith(`.${table}.${column}`)),
      ),
    ),
  );
  if (hidden !== undefined) {
    const why = `it writes ${hidden}, which also changes while the service is idle`;
    doubts.push(['not-compared', `${why}: stop that job, or add '${hidden}' to explore.ignore`]);
  }
  const callsRole = observed.statements.some(({ protocol }) => isServiceCall(protocol));
  if (writes && !isRead && !changesRows && !callsRole && !hasReaders)
    doubts.push([
      'not-compared',
      'it changes only Redis, which is not compared: add an action that reads its effect',
    ]);
  return doubts;
}
