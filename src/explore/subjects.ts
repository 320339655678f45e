/** Chooses the subjects of an exploration, the likeliest first. */
import { createHash } from 'node:crypto';
import { usageError } from '../core/errors.ts';
import type { ExploreSettings } from '../core/model/explore.ts';
import { conflict, footprintOf, type DatabaseSchema } from './footprint.ts';
import type { SurveyedRequest } from './survey.ts';

export interface PlannedSubject {
  readonly id: string;
  /** By actor. */
  readonly requests: readonly SurveyedRequest[];
  readonly isDuplicate: boolean;
}

const duplicate = 'duplicate';

const subjectOf = (requests: readonly SurveyedRequest[], isDuplicate = false): PlannedSubject => ({
  id: requests.map(({ id }, actor) => (isDuplicate && actor > 0 ? duplicate : id)).join('+'),
  requests,
  isDuplicate,
});

export function planSubjects(
  surveyed: readonly SurveyedRequest[],
  idempotent: readonly string[],
  schema: DatabaseSchema,
  only: readonly string[] = [],
): PlannedSubject[] {
  const writers = surveyed.filter(({ writes }) => writes);
  const prints = new Map(writers.map((each) => [each, footprintOf(each.observed, schema)]));
  const pairs = writers.flatMap((a, at) =>
    writers
      .slice(at + 1)
      // A regression test names its pair, and must pass if the fix has removed the conflict.
      .filter((b) => conflict(prints.get(a)!, prints.get(b)!) || only.includes(`${a.id}+${b.id}`))
      .map((b) => subjectOf([a, b])),
  );
  const repeatable = writers.filter(({ action }) => idempotent.includes(action));
  return [
    ...writers.map((each) => subjectOf([each, each])),
    ...repeatable.map((each) => subjectOf([each, each], true)),
    ...writers.map((each) => subjectOf([each])),
    ...pairs,
  ];
}

/** If the survey `hasDoubts`, they explain a missing subject better than a usage error would. */
export function selectSubjects(
  all: readonly PlannedSubject[],
  { only, shard }: ExploreSettings,
  hasDoubts: boolean,
): PlannedSubject[] {
  const wrong = only?.find((pattern) => !all.some((subject) => matches(pattern, subject)));
  if (wrong !== undefined && !hasDoubts)
    throw usageError(
      `--only: "${wrong}" is neither a request that writes nor a pair that can conflict`,
      `valid: ${all.map(({ id }) => id).join(', ') || 'none'}`,
    );
  // By name and not by position, because two machines may not see exactly the same pairs.
  const shardOf = (id: string, count: number): number =>
    (createHash('sha256').update(id).digest().readUInt32BE() % count) + 1;
  return all
    .filter((subject) => only?.some((pattern) => matches(pattern, subject)) ?? true)
    .filter(({ id }) => shard === undefined || shardOf(id, shard.count) === shard.index);
}

export const namesAction = (pattern: string, action: string): boolean =>
  pattern.split('+').some((name) => name === action || name.replace(/\.\d+$/, '') === action);

function matches(pattern: string, subject: PlannedSubject): boolean {
  const { requests, isDuplicate } = subject;
  const fits = (name: string, actor: number): boolean =>
    isDuplicate && actor > 0
      ? name === duplicate
      : name === requests[actor]!.id || name === requests[actor]!.action;
  const names = pattern.split('+');
  if (names.length !== requests.length) return pattern === subject.id;
  return names.every(fits) || names.toReversed().every(fits);
}
