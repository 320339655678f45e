/**
 * The state of the etcd search (`search.ts`): a partial order of requests. It places (appends)
 * requests for as long as there is no choice, and removes them again to backtrack.
 *
 * Requests are numbered: those below `required` have a response, and the others "failed", which
 * means that their outcome is unknown. In `events`, an operation's number stands for its call, and
 * `~number` for its return. Each change of etcd's keys takes the next revision.
 */
import type { EtcdCall } from '../models/etcd-calls.ts';
import { emptyStore, type EtcdStore, storeAfter } from '../models/etcd.ts';
import type { Problem } from '../problem.ts';
import { momentsOf } from '../witness.ts';

export interface Position {
  readonly store: EtcdStore;
  /** The first return of a request that is not placed. Only those called before it can be next. */
  readonly event: number;
  /** The unplaced requests that were called before `event` and have a response. */
  readonly open: readonly number[];
  /** The failed requests with numbers below this have been called. */
  readonly failedCalledEnd: number;
  /** The number of unplaced requests with a response: in all, and at the store's revision. */
  readonly left: number;
  readonly leftAtRevision: number;
  readonly orderLength: number;
}

export interface RevisionWalk {
  /** The order that leads to the most recently returned position. */
  readonly order: readonly number[];
  start(): Position;
  /** Backtracks to `from`, places the request, and then places all that need no choice. */
  take(from: Position, number: number, store: EtcdStore): Position;
  isPlaced(number: number): boolean;
  /** A memoisation key, equal for positions with the same future. Valid only for the latest one. */
  nameOf(position: Position): string;
}

export function revisionWalk(problem: Problem): RevisionWalk {
  const { events, required, size } = problem;
  const calls = problem.calls as readonly EtcdCall[];
  const isHarmless = harmlessRequests(problem);
  const responsesByRevision = new Map<number | undefined, number>();
  for (const { revision } of calls.slice(0, required))
    responsesByRevision.set(revision, (responsesByRevision.get(revision) ?? 0) + 1);
  // 1 for a placed request. It is a Buffer so that `nameOf` can turn it into a string.
  const placed = Buffer.alloc(size);
  const order: number[] = [];
  const append = (from: Position, number: number, store: EtcdStore): Position => {
    placed[number] = 1;
    const isNew = store.revision > from.store.revision;
    const atRevision = isNew ? (responsesByRevision.get(store.revision) ?? 0) : from.leftAtRevision;
    return enterCalls({
      ...from,
      store,
      open: from.open.filter((other) => other !== number),
      left: from.left - Number(number < required),
      leftAtRevision: atRevision - Number(calls[number]!.revision !== undefined),
      orderLength: order.push(number),
    });
  };
  // Advances to the first return of an unplaced request, and registers the calls on the way.
  const enterCalls = (position: Position): Position => {
    let { event, failedCalledEnd } = position;
    const open = [...position.open];
    for (; event < events.length && (events[event]! >= 0 || placed[~events[event]!] === 1); event++)
      if (events[event]! >= required) failedCalledEnd++;
      else if (events[event]! >= 0) open.push(events[event]!);
    return { ...position, event, failedCalledEnd, open };
  };
  // Places every open request that fits the current revision and changes no key.
  const placeForced = (from: Position): Position => {
    let position = from;
    for (let i = 0; i < position.open.length; i++) {
      const number = position.open[i]!;
      const { store } = position;
      if ((calls[number]!.revision ?? store.revision) !== store.revision || !isHarmless(number))
        continue;
      const after = storeAfter(store, calls[number]!);
      if (after === undefined) continue;
      position = append(position, number, after);
      // The request has left `open`, so the next one is at the same index.
      i--;
    }
    return position;
  };
  const first = {
    store: emptyStore,
    event: 0,
    open: [],
    failedCalledEnd: required,
    left: required,
    orderLength: 0,
  };
  return {
    order,
    start: () =>
      placeForced(
        enterCalls({ ...first, leftAtRevision: responsesByRevision.get(emptyStore.revision) ?? 0 }),
      ),
    take(from, number, store) {
      for (const later of order.splice(from.orderLength)) placed[later] = 0;
      return placeForced(append(from, number, store));
    },
    isPlaced: (number) => placed[number] === 1,
    nameOf: ({ store, event, open, failedCalledEnd }) =>
      JSON.stringify([store, event, open]) + placed.toString('latin1', required, failedCalledEnd),
  };
}

/**
 * A request that leaves the revision as it is can be placed as soon as it fits, because it changes
 * no key. The exception is the grant of a lease that may have been revoked first.
 */
function harmlessRequests({ calls, events, size }: Problem): (number: number) => boolean {
  const { calledAt, returnedAt } = momentsOf(events, size);
  const firstRevoked = new Map<string, number>();
  const stepOf = (number: number) => (calls[number] as EtcdCall).onSuccess[0];
  for (let number = 0; number < size; number++) {
    const step = stepOf(number);
    if (step?.kind === 'revoke')
      firstRevoked.set(
        step.key,
        Math.min(firstRevoked.get(step.key) ?? Infinity, calledAt[number]!),
      );
  }
  return (number) => {
    const step = stepOf(number);
    return step?.kind !== 'grant' || (firstRevoked.get(step.key) ?? Infinity) > returnedAt[number]!;
  };
}
