/**
 * Lists the subjects of an exploration, and applies `--only` and `--shard` to them. A subject is
 * one request with its failures (`buy`), or a pair of requests with its races (`buy+restock`).
 */
import { createHash } from 'node:crypto';
import { usageError } from '../../core/errors.ts';
import { type ExploreSettings, isQuotaSubject } from '../../core/model/explore.ts';
import { actionOfRequestId, subjectName, subjectParts } from '../../core/model/subject-name.ts';
import { canConflict, type DatabaseSchema, footprintOf } from './footprint.ts';
import type { Preparer } from './request-preparer.ts';
import { isAcceptedInSurvey, type SurveyedRequest } from './survey.ts';

export interface PlannedSubject {
  readonly id: string;
  /** Present for a race at a quota, which the source's preparer cannot set up. */
  readonly quotaPreparer?: Preparer;
  /** One or two requests. An index into this list is called an actor. */
  readonly requests: readonly SurveyedRequest[];
  /** The second request is a copy of the first, as when a client retries: `buy+duplicate`. */
  readonly isDuplicate: boolean;
  /** The ids of statements that even a first pass fails here, for all subjects that send them. */
  readonly sharedWrites?: readonly string[];
}

const duplicate = 'duplicate';

export const plannedSubjectOf = (
  requests: readonly SurveyedRequest[],
  isDuplicate = false,
): PlannedSubject => ({
  id: subjectName(requests.map(({ id }, actor) => (isDuplicate && actor > 0 ? duplicate : id))),
  requests,
  isDuplicate,
});

/**
 * Lists the subjects of the requests that write and of the `readers`, the actions that only read,
 * with the likeliest to have a bug first. `surveyed` describes what each request did undisturbed,
 * `idempotent` names the actions that may be sent twice, and `only` has the patterns of `--only`.
 */
export function planSubjects(
  surveyed: readonly SurveyedRequest[],
  { idempotent, readers }: Readonly<Record<'idempotent' | 'readers', readonly string[]>>,
  schema: DatabaseSchema,
  only: readonly string[] = [],
): PlannedSubject[] {
  const writers = surveyed.filter(({ writes }) => writes);
  const reads = surveyed.filter(
    (each) => !each.writes && readers.includes(each.action) && isAcceptedInSurvey(each),
  );
  const footprints = new Map(surveyed.map((each) => [each, footprintOf(each.observed, schema)]));
  // Two requests are raced if one writes what the other touches, or if `--only` names the pair. A
  // regression test does that, and must still run if the fix has removed the conflict.
  const isPair = (a: SurveyedRequest, b: SurveyedRequest): boolean =>
    canConflict(footprints.get(a)!, footprints.get(b)!) ||
    only.includes(subjectName([a.id, b.id])) ||
    only.includes(subjectName([b.id, a.id]));
  const pairs = writers.flatMap((a, index) =>
    writers
      .slice(index + 1)
      .filter((b) => isPair(a, b))
      .map((b) => plannedSubjectOf([a, b])),
  );
  const repeatable = writers.filter(({ action }) => idempotent.includes(action));
  const hasSlowWork = ({ work }: SurveyedRequest): boolean => work?.pace !== undefined;
  return [
    // The trials of a job show its bugs most plainly, and need the fewest waits for a worker.
    ...writers.filter(hasSlowWork).map((each) => plannedSubjectOf([each])),
    // Races of each request with itself from another client, then with its duplicate, then each
    // request's failures, and then the races of different requests.
    ...writers.map((each) => plannedSubjectOf([each, each])),
    ...repeatable.map((each) => plannedSubjectOf([each, each], true)),
    ...writers.filter((each) => !hasSlowWork(each)).map((each) => plannedSubjectOf([each])),
    ...pairs,
    // A read cannot damage data, but it can crash the service or see half of a change.
    ...reads.map((each) => plannedSubjectOf([each])),
    ...writers.flatMap((a) =>
      reads.filter((b) => isPair(a, b)).map((b) => plannedSubjectOf([a, b])),
    ),
  ];
}

/**
 * Throws a usage error if a pattern of `--only` matches no subject, unless the survey was
 * inconclusive: its reasons then explain the missing subject better.
 */
export function selectSubjects(
  all: readonly PlannedSubject[],
  settings: ExploreSettings,
  isSurveyInconclusive: boolean,
): PlannedSubject[] {
  const { only } = settings;
  // Quotas are found later, by `quotas/quota-search.ts`.
  const unmatched = only?.find(
    (pattern) => !isQuotaSubject(pattern) && !all.some((subject) => matches(pattern, subject)),
  );
  if (unmatched !== undefined && !isSurveyInconclusive)
    throw usageError(
      `--only: "${unmatched}" is neither a request that writes or reads nor a pair that can conflict`,
      `valid: ${all.map(({ id }) => id).join(', ') || 'none'}`,
    );
  return all
    .filter((subject) => only?.some((pattern) => matches(pattern, subject)) ?? true)
    .filter(({ id }) => isInShard(id, settings));
}

/** A substitute replaces the subject with its id, or else comes last. */
export const withSubstitutes = (
  subjects: readonly PlannedSubject[],
  substitutes: readonly PlannedSubject[],
): PlannedSubject[] => [
  ...new Map([...subjects, ...substitutes].map((each) => [each.id, each])).values(),
];

/** Whether a pattern of `--only`, such as `checkout.3+buy`, mentions the action. */
export const namesAction = (pattern: string, action: string): boolean =>
  subjectParts(pattern).some((name) => name === action || actionOfRequestId(name) === action);

export const isInShard = (id: string, { shard }: ExploreSettings): boolean =>
  shard === undefined || shardOf(id, shard.count) === shard.index;

/**
 * Returns a subject's shard, counted from 1. It hashes the id and does not use the position,
 * because two machines may not find exactly the same pairs.
 */
const shardOf = (id: string, count: number): number =>
  (createHash('sha256').update(id).digest().readUInt32BE() % count) + 1;

/** A pattern names a pair in either order, and an action's name stands for all its requests. */
function matches(pattern: string, subject: PlannedSubject): boolean {
  const { requests, isDuplicate } = subject;
  const namesActor = (name: string, actor: number): boolean =>
    isDuplicate && actor > 0
      ? name === duplicate
      : name === requests[actor]!.id || name === requests[actor]!.action;
  if (pattern === subject.id) return true;
  const names = subjectParts(pattern);
  if (names.length !== requests.length) return false;
  return names.every(namesActor) || names.toReversed().every(namesActor);
}
