/**
 * Keeps the `lock` workload busy while its locks are stuck.
 *
 * A lock is stuck if the system refuses it although no client holds it, as after an acquire whose
 * reply was lost. That may last as long as the faults do: etcd renews every lease at an election.
 * Clients then compete for a spare of that lock. They still try the stuck one now and then, and
 * return once it is free, because the handover after an expiry may have bugs too.
 */
import { PersistentArray } from '../src/core/generator/persistent-array.ts';
import { mapNext, operationStep } from '../src/core/generator/step.ts';
import type { Entry, Key } from '../src/core/history/entry.ts';
import type { Generator } from '../src/core/seams/generator.ts';
import { nsPerSecond } from '../src/core/time.ts';
import { workloadRefusals } from '../src/core/model/workload-refusals.ts';

/** The error of an acquire that the system has refused. */
export const heldByAnother = workloadRefusals.heldByAnother;

/** A shorter series of refusals may be due to an acquire or a release that is on its way. */
const stuckAfterNs = 0.5 * nsPerSecond;
const retryStuckAfterNs = 1 * nsPerSecond;
/** Bounds the state, because clients move on and leave stuck locks behind. */
const forgetAfterNs = 30 * nsPerSecond;

type LockState =
  | { readonly kind: 'held'; readonly thread: number }
  /** The times are those of the first and the last refusal since it had a holder. */
  | { readonly kind: 'refused'; readonly firstNs: number; readonly lastNs: number };

/** A lock that seems to be free has no entry. */
type Locks = ReadonlyMap<Key, LockState>;

/** Replaces stuck locks in the operations of `turns`, each of which names its client thread. */
export const withSpareLocks = (turns: Generator): Generator =>
  fromState(turns, new Map(), new PersistentArray());

/** `lastTried` has the lock of each thread's last acquire, for its writes and its release. */
function fromState(turns: Generator, locks: Locks, lastTried: PersistentArray<Key>): Generator {
  const self: Generator = {
    step(context) {
      const step = turns.step(context);
      if (step.kind !== 'operation')
        return mapNext(step, (next) => fromState(next, locks, lastTried));
      const { operation, next } = step;
      const thread = operation.thread as number;
      const key =
        operation.f === 'acquire'
          ? lockOrSpare(operation.key!, locks, context.timeNs)
          : lastTried.at(thread)!;
      return operationStep(
        { ...operation, key },
        fromState(next, locks, lastTried.with(thread, key)),
      );
    },
    update(context, entry) {
      const next = turns.update(context, entry);
      const thread = context.threadOf(entry.process);
      const updated = typeof thread === 'number' ? locksAfter(entry, thread, locks) : locks;
      return next === turns && updated === locks ? self : fromState(next, updated, lastTried);
    },
  };
  return self;
}

/** All clients go through the spares in the same order, so that they meet at the same one. */
function lockOrSpare(wanted: Key, locks: Locks, nowNs: number): Key {
  let key = wanted;
  for (let spare = 1; isAvoided(locks.get(key), nowNs); spare++) key = `${wanted}-spare-${spare}`;
  return key;
}

const isAvoided = (state: LockState | undefined, nowNs: number): boolean =>
  state?.kind === 'refused' &&
  state.lastNs - state.firstNs >= stuckAfterNs &&
  nowNs - state.lastNs < retryStuckAfterNs;

function locksAfter(entry: Entry, thread: number, locks: Locks): Locks {
  const { key, timeNs } = entry;
  if (key === undefined) return locks;
  const state = stateAfter(entry, thread, locks.get(key));
  if (state === locks.get(key)) return locks;
  const updated = new Map(
    locks
      .entries()
      .filter(([, each]) => each.kind === 'held' || timeNs - each.lastNs < forgetAfterNs),
  );
  if (state === undefined) updated.delete(key);
  else updated.set(key, state);
  return updated;
}

function stateAfter(
  { f, type, error, timeNs }: Entry,
  thread: number,
  state: LockState | undefined,
): LockState | undefined {
  if (f === 'acquire' && type === 'ok') return { kind: 'held', thread };
  if (state?.kind === 'held') {
    // However its release ends, the holder will not try again.
    const hasLeft = f === 'release' && type !== 'invoke' && thread === state.thread;
    return hasLeft ? undefined : state;
  }
  if (error !== heldByAnother) return state;
  return { kind: 'refused', firstNs: state?.firstNs ?? timeNs, lastNs: timeNs };
}
