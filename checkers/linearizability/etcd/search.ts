/**
 * Decides an etcd history by its revisions, which give the order of all requests that got a
 * response. A choice remains only at a revision that none of them created. Some failed request must
 * have created it, and what reads and watches show of that revision usually leaves one candidate.
 *
 *     put a at revision 2;  put b and put c fail;  range → {a @2, c @3} at revision 3
 *
 * Only put c can have made revision 3. Put b is never tried, because no revision is left for it.
 *
 * The search is depth-first. Requests are numbered: those below `required` have a response, and
 * the others "failed", which means that their outcome is unknown. To "place" a request is to
 * append it to the order (`walk.ts`).
 */
import { addTo } from '../../claims/groups.ts';
import { type SearchLimits, type SearchOutcome, stepCounter } from '../engine.ts';
import { type EtcdCall, isWatched } from '../models/etcd-calls.ts';
import { isEtcd, type EtcdStore, storeAfter } from '../models/etcd.ts';
import type { Problem } from '../problem.ts';
import { contradictionIn } from './contradiction.ts';
import { sightingsOf } from './sightings.ts';
import { type Position, type RevisionWalk, revisionWalk } from './walk.ts';

/** The furthest position at which no request can follow, and the order that led there. */
export interface DeadEnd {
  readonly position: Position;
  readonly order: readonly number[];
}

/** A request that can come next, and the store after it. */
interface Move {
  readonly number: number;
  readonly store: EtcdStore;
}

/** Returns undefined for another model. `onDeadEnd` is called for each new furthest dead end. */
export function searchByRevisions(
  problem: Problem,
  limits: SearchLimits,
  onDeadEnd?: (deadEnd: DeadEnd) => void,
): SearchOutcome | undefined {
  if (!isEtcd(problem.model)) return undefined;
  const contradiction = contradictionIn(problem);
  if (contradiction !== undefined)
    return { kind: 'not-linearizable', furthestEvent: contradiction.event, steps: 0 };
  const walk = revisionWalk(problem);
  const movesFrom = movesOf(problem, walk);
  // The stack for backtracking: the positions that still have untried moves.
  const choices: { readonly from: Position; readonly moves: Move[] }[] = [];
  const visited = new Set<string>();
  let placedMax = -1;
  let furthestEvent = 0;
  let bytes = 0;
  const budget = stepCounter(limits, {
    linearizedMax: () => Math.max(0, placedMax),
    bytes: () => bytes,
  });
  for (let position = walk.start(); position.left > 0;) {
    const exhausted = budget.spend();
    if (exhausted !== undefined) return exhausted;
    let moves = movesFrom(position);
    // Only positions with a real choice are memoised. One that was visited before has failed.
    if (moves.length > 1) {
      const name = walk.nameOf(position);
      bytes += 2 * name.length;
      if (visited.has(name)) moves = [];
      visited.add(name);
    }
    const isFurther = problem.required - position.left > placedMax;
    if (moves.length > 0) choices.push({ from: position, moves });
    else if (isFurther) {
      placedMax = problem.required - position.left;
      furthestEvent = position.event;
      onDeadEnd?.({ position, order: [...walk.order] });
    }
    const choice = choices.at(-1);
    if (choice === undefined)
      return { kind: 'not-linearizable', furthestEvent, steps: budget.spent() };
    const { number, store } = choice.moves.pop()!;
    if (choice.moves.length === 0) choices.pop();
    position = walk.take(choice.from, number, store);
  }
  return { kind: 'linearizable', order: Int32Array.from(walk.order), steps: budget.spent() };
}

/** Returns a function that lists the possible moves at a position, the likeliest last. */
function movesOf(problem: Problem, walk: RevisionWalk): (position: Position) => Move[] {
  const { required, size } = problem;
  const calls = problem.calls as readonly EtcdCall[];
  const sightings = sightingsOf(calls, required);
  const failed = Array.from({ length: size - required }, (_, i) => required + i);
  const failedGrants = Map.groupBy(
    failed.filter((number) => calls[number]!.onSuccess[0]?.kind === 'grant'),
    (number) => calls[number]!.onSuccess[0]!.key,
  );
  const candidatesFor = candidatesByRevision(calls, failed);
  // The failed requests that may make the next revision. Those numbered below `begun` have been
  // called, so `size` stands for none.
  const failedWrites = ({ store, failedCalledEnd }: Position): Move[] => {
    const next = store.revision + 1;
    if (sightings.isTaken(next)) return [];
    const moves: Move[] = [];
    for (const equalRequests of candidatesFor(next)) {
      // A failed request stays open once it has started, so equal ones are interchangeable.
      const number = equalRequests.find((each) => !walk.isPlaced(each)) ?? size;
      const after = number < failedCalledEnd ? storeAfter(store, calls[number]!) : undefined;
      if (after?.revision === next && sightings.allow(store, after))
        moves.push({ number, store: after });
    }
    return moves;
  };
  return (position) => {
    const { store, open, failedCalledEnd, leftAtRevision } = position;
    // The revision may advance only after all responses at the current one are placed.
    const moves = leftAtRevision === 0 ? failedWrites(position) : [];
    // A failed grant may have created a lease that does not exist yet.
    const grants = [...failedGrants]
      .filter(([lease]) => !store.leases.includes(lease))
      .map(([, numbers]) => numbers.find((number) => !walk.isPlaced(number)) ?? size)
      .filter((number) => number < failedCalledEnd);
    for (const number of [...grants, ...open]) {
      const { revision = store.revision } = calls[number]!;
      if (revision > store.revision + Number(leftAtRevision === 0)) continue;
      const after = storeAfter(store, calls[number]!);
      if (after !== undefined) moves.push({ number, store: after });
    }
    return moves;
  };
}

/** The failed requests that may have made a revision, in groups of equal ones. */
function candidatesByRevision(
  calls: readonly EtcdCall[],
  failed: readonly number[],
): (revision: number) => readonly (readonly number[])[] {
  const nameOf = (number: number): string =>
    JSON.stringify({ ...calls[number], watched: undefined });
  const groups = [...Map.groupBy(failed, nameOf).values()];
  const callOf = (group: readonly number[]): EtcdCall => calls[group[0]!]!;
  // Watches report the changes of the revisions that they cover. Such a revision can be made only
  // by a request that fits the report, or by one that the watches cannot judge.
  const fitting = new Map<number, number[][]>();
  for (const group of groups)
    for (const revision of new Set(callOf(group).watched?.fitting)) addTo(fitting, revision, group);
  const watched = groups.map(callOf).find((call) => call.watched !== undefined)?.watched;
  const unwatched = groups.filter((group) => callOf(group).watched === undefined);
  return (revision) =>
    watched !== undefined && isWatched(watched, revision)
      ? [...unwatched, ...(fitting.get(revision) ?? [])]
      : groups;
}
