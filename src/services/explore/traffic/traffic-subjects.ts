/** Lists the subjects of recorded traffic, with the likeliest to have a bug first. */
import { type PlannedSubject, plannedSubjectOf } from '../subjects.ts';
import type { SurveyedRequest } from '../survey.ts';
import { type Candidates, pairNameOf, type StepPair } from './candidates.ts';
import { hasComparedEffect } from './endpoint-survey.ts';
import { type Overlap, overlapRanks } from './overlaps.ts';
import type { PairPlan, PairProposal } from './pair-plan.ts';
import type { PairFinder } from './pairs.ts';
import { failureSubjectsOf } from './shared-writes.ts';
import { subjectName } from '../../../core/model/subject-name.ts';

/** `only` has the patterns of `--only`. */
export async function planTrafficSubjects(
  surveyed: readonly SurveyedRequest[],
  { neighbours, rivals }: Candidates,
  finder: PairFinder,
  plan: PairPlan,
  only: readonly string[] = [],
): Promise<PlannedSubject[]> {
  // A variant of an endpoint has an id of its own, and gets no pairs.
  const usual = surveyed.filter(({ id, action }) => id === action);
  const writers = surveyed.filter(hasComparedEffect);
  const usualWriters = new Map(usual.filter(hasComparedEffect).map((each) => [each.id, each]));
  const isNamed = (pair: readonly string[]): boolean =>
    only.includes(subjectName(pair)) || only.includes(subjectName(pair.toReversed()));

  function proposeMoved([id, overlaps]: [string, Overlap[]]): PairProposal[] {
    const best = overlaps[0]!;
    const endpoints = endpointsOf(best);
    const likely = overlaps.filter(({ rank }) => rank < overlapRanks.apart);
    // A regression test names its pair, and must still run if the fix has removed the overlap.
    if (only.length > 0 ? !isNamed(endpoints) : likely.length === 0) return [];
    const suspects = best.suspects.map(({ request, write }) => `${request.action} ${write.table}`);
    return [
      { id, endpoints, suspects, search: finder.moved(likely.length > 0 ? likely : overlaps) },
    ];
  }

  function proposeRecorded(id: string, pairs: readonly StepPair[]): PairProposal[] {
    const endpoints = pairs[0]!.map(({ endpoint }) => endpoint);
    const isSelected = only.length === 0 || only.includes(id) || isNamed(endpoints);
    if (!isSelected || !endpoints.every((each) => usualWriters.has(each))) return [];
    return [{ id, endpoints, search: finder.recorded(pairs, (each) => usualWriters.get(each)!) }];
  }

  const edits = await plan.add(
    usual.map((own) => ({ id: subjectName([own.id, 'fields']), search: finder.fields(own) })),
  );
  const overlaps = Map.groupBy(finder.overlaps(usual), (each) => pairNameOf(...endpointsOf(each)));
  const pairs = await plan.add([
    // A refusal shows a rule of the service, so a first pass leaves none of these out.
    ...[...rivals]
      .flatMap(([name, steps]) => proposeRecorded(`${name} [refused]`, steps))
      .map(({ id, search }) => ({ id, search })),
    ...[...overlaps].flatMap(proposeMoved),
    ...[...neighbours].flatMap(([name, steps]) => proposeRecorded(name, steps)),
  ]);
  return [
    ...edits,
    ...writers.map((each) => plannedSubjectOf([each, each], true)),
    ...pairs,
    ...failureSubjectsOf(writers),
  ];
}

const endpointsOf = ({ writers: [one, other] }: Overlap): [string, string] => [
  one.request.action,
  other.request.action,
];
