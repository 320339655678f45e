/**
 * Finds the writes that many endpoints send, such as to an audit log or a session. None is the
 * likeliest failure of its request, so a first pass would never reach the code that they share.
 */
import type { Statement } from '../../../core/model/explore.ts';
import { isSql } from '../../../wire/protocols/registry.ts';
import { statementAccess } from '../footprint.ts';
import { type PlannedSubject, plannedSubjectOf } from '../subjects.ts';
import type { SurveyedRequest } from '../survey.ts';
import { sqlWordsOf } from '../../../wire/access.ts';

interface SentWrite {
  readonly request: SurveyedRequest;
  readonly statement: Statement;
}

const sharersMin = 3;

/** One subject for each request. Each shared write goes to one of those that send it. */
export function failureSubjectsOf(writers: readonly SurveyedRequest[]): PlannedSubject[] {
  const writes = writers.flatMap((request) =>
    request.observed.statements.filter(isOwnWrite).map((statement) => ({ request, statement })),
  );
  const chosen = [...Map.groupBy(writes, ({ statement }) => kindOf(statement)).values()]
    .filter((same) => new Set(same.map(({ request }) => request.action)).size >= sharersMin)
    .flatMap((same) => {
      // Swallowing an error is harmless outside a transaction, but loses all of it inside one.
      const byContext = Map.groupBy(same, ({ statement }) => statement.isInTransaction);
      return Array.from(
        byContext.values(),
        (each) => each.toSorted((a, b) => distanceToCommit(a) - distanceToCommit(b))[0]!,
      );
    });
  const byRequest = Map.groupBy(chosen, ({ request }) => request);
  return Array.from(writers, (request) => ({
    ...plannedSubjectOf([request]),
    sharedWrites: (byRequest.get(request) ?? []).map(({ statement }) => statement.id),
  }));
}

/**
 * How many statements of its transaction follow. After a swallowed error, PostgreSQL fails each of
 * them, which hides the bug. Only the COMMIT rolls back without an error.
 */
function distanceToCommit({ request, statement }: SentWrite): number {
  if (!statement.isInTransaction) return 0;
  const own = request.observed.statements.filter(
    (each) => each.connection === statement.connection,
  );
  const later = own.slice(own.indexOf(statement) + 1);
  const end = later.findIndex((each) => statementAccess(each).kind === 'commit');
  return end === -1 ? later.length : end;
}

const isOwnWrite = (statement: Statement): boolean =>
  statement.actor !== undefined &&
  !statement.isLate &&
  isSql(statement.protocol) &&
  statementAccess(statement).writes.length > 0;

/** The text would differ, because an ORM omits the columns that get their default. */
function kindOf(statement: Statement): string {
  const { writes, assigns } = statementAccess(statement);
  return JSON.stringify([
    sqlWordsOf(statement).firstOf('INSERT', 'UPDATE', 'DELETE'),
    writes,
    assigns,
  ]);
}
