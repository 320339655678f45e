/** Lists the subjects of recorded traffic, with the likeliest to have a bug first. */
import type { ExploreSettings } from '../../core/model/explore.ts';
import type { SourceHost } from '../request-source.ts';
import { type PlannedSubject, plannedSubjectOf } from '../subjects.ts';
import type { SurveyedRequest } from '../survey.ts';
import { type Candidates, pairNameOf } from './candidates.ts';
import { hasComparedEffect } from './endpoint-survey.ts';
import { overlapRanks, type PairFinder } from './pairs.ts';

export interface TrafficSubjects {
  readonly subjects: readonly PlannedSubject[];
  /** How many pairs of endpoints were left out, to keep a first pass short. */
  readonly omittedPairs: number;
}

/** At `--depth first`, a pair is left out if both of its endpoints are in this many already. */
const firstPassPartnersMax = 2;

export async function planTrafficSubjects(
  surveyed: readonly SurveyedRequest[],
  { neighbours }: Candidates,
  finder: PairFinder,
  { depth, only = [] }: ExploreSettings,
  host: SourceHost,
): Promise<TrafficSubjects> {
  const found = new Map<string, PlannedSubject>();
  const partnerCounts = new Map<string, number>();
  const omitted = new Set<string>();
  const isNamed = (one: string, other: string): boolean =>
    only.includes(`${one}+${other}`) || only.includes(`${other}+${one}`);

  async function add(
    id: string,
    find: () => Promise<PlannedSubject | undefined>,
  ): Promise<boolean> {
    if (found.has(id)) return false;
    if (host.isOutOfTime()) {
      host.markInconclusive('', 'not-begun', 'the time limit came before all pairs were planned');
      return false;
    }
    host.showProgress(id, `planning ${id}`);
    try {
      const subject = await find();
      if (subject !== undefined) found.set(id, subject);
    } catch (error) {
      host.giveUp(id, error);
    }
    return found.has(id);
  }

  async function addPair(
    [one, other]: readonly [string, string],
    find: () => Promise<PlannedSubject | undefined>,
  ): Promise<void> {
    const id = pairNameOf(one, other);
    const hasEnough = (name: string): boolean =>
      (partnerCounts.get(name) ?? 0) >= firstPassPartnersMax;
    if (only.length > 0 && !isNamed(one, other)) return;
    if (depth === 'first' && only.length === 0 && hasEnough(one) && hasEnough(other))
      return void omitted.add(id);
    if (!(await add(id, find))) return;
    for (const name of [one, other]) partnerCounts.set(name, (partnerCounts.get(name) ?? 0) + 1);
  }

  // A variant of an endpoint has an id of its own, and gets no pairs.
  const usual = surveyed.filter(({ id, action }) => id === action);
  const writers = surveyed.filter(hasComparedEffect);
  const usualWriters = usual.filter(hasComparedEffect);
  for (const own of usual) await add(`${own.id}+fields`, () => finder.fields(own));
  const edits = [...found.values()];
  for (const shared of finder.sharedTables(usualWriters)) {
    const names = [shared.host.id, shared.guest.id] as const;
    // A regression test names its pair, and must still run if the fix has removed the overlap.
    const mayLoseUpdate = shared.rank < overlapRanks.apart || isNamed(...names);
    if (mayLoseUpdate) await addPair(names, () => finder.moved(shared));
  }
  const usualOf = (endpoint: string) => usualWriters.find(({ id }) => id === endpoint);
  for (const pairs of neighbours.values()) {
    const names = [pairs[0]![0].endpoint, pairs[0]![1].endpoint] as const;
    if (names.every(usualOf)) await addPair(names, () => finder.neighbours(pairs, usualOf));
  }

  const subjects = [
    ...edits,
    ...writers.map((each) => plannedSubjectOf([each, each], true)),
    ...[...found.values()].slice(edits.length),
    ...writers.map((each) => plannedSubjectOf([each])),
  ];
  return { subjects, omittedPairs: omitted.difference(found).size };
}
