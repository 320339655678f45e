/**
 * Retries the keys that could not be read or written after recovery, until they work or the
 * recovery bound has passed. `checkers/availability/stuck-keys.ts` judges the result.
 *
 * In a round, every client takes one key to every node, because any single node may be the wrong
 * one for it. It keeps that key for as long as it fails, and tries the remaining keys only as time
 * allows, so that thousands of keys that time out cannot delay the proof. One client also uses a
 * key that works, which distinguishes a stuck key from an outage.
 */
import type { KeyOutcomes } from '../../../checkers/availability/key-outcomes.ts';
import { onClients } from '../../core/generator/on-threads.ts';
import { perThread } from '../../core/generator/per-thread.ts';
import { sequence } from '../../core/generator/sequence.ts';
import { nothing } from '../../core/generator/step.ts';
import { timeLimit } from '../../core/generator/time-limit.ts';
import type { Key } from '../../core/history/entry.ts';
import { type KeyAccess, type RetryRound, retryRoundsMin } from '../../core/model/key-retries.ts';
import type { Generator } from '../../core/seams/generator.ts';
import { type Clock, nsPerMs, nsPerSecond, sleep } from '../../core/time.ts';

export interface RetryContext {
  readonly nodes: number;
  readonly threads: number;
  readonly outcomes: KeyOutcomes;
  readonly clock: Clock;
  /** Undefined for a single round, which proves nothing. */
  readonly boundSeconds: number | undefined;
  /** Runs the generator with each thread t at node t + `offset`. */
  readonly run: (generator: Generator, offset: number) => Promise<unknown>;
  readonly noteRound: (round: RetryRound) => void;
  readonly signal: AbortSignal;
}

/** One client's attempt to read or write a key. */
type Attempt = (key: Key) => Generator;

const pauseMsFirst = 50;
const pauseMsMax = 2000;
/** How long a client tries further keys at one node. */
const furtherKeysSecondsMax = 0.5;

/** `keys` has the likeliest to be stuck first. Without keys, nothing is sent or recorded. */
export async function retryKeys(
  context: RetryContext,
  access: KeyAccess,
  keys: readonly Key[],
  attempt: Attempt,
): Promise<void> {
  const { nodes, threads, outcomes, clock, boundSeconds, signal } = context;
  const beganAt = outcomes.position;
  const deadlineNs = clock.now() + (boundSeconds ?? 0) * nsPerSecond;
  const isPending = (key: Key): boolean => !outcomes.wasServed(key, access, beganAt);
  const ifPending: Attempt = (key) => (isPending(key) ? attempt(key) : nothing);
  const lastFailedAt = (key: Key): number =>
    outcomes.failuresOf(key, access).at(-1)?.lastInvoke.index ?? -1;
  let pending = keys;
  let pauseMs = pauseMsFirst;
  for (let round = 1; pending.length > 0; round++) {
    const isLast = round >= retryRoundsMin && clock.now() >= deadlineNs;
    const roundBeganAt = outcomes.position;
    const kept = pending.slice(0, threads);
    const further = pending.slice(threads).toSorted((a, b) => lastFailedAt(a) - lastFailedAt(b));
    const shares = Map.groupBy(further, (_, index) => index % threads);
    const othersWorked = (): boolean => {
      const key = outcomes.lastServedKey(access);
      return key !== undefined && outcomes.wasServed(key, access, roundBeganAt);
    };
    for (let offset = 0; offset < nodes && pending.some(isPending); offset++) {
      const control = othersWorked() ? undefined : outcomes.lastServedKey(access);
      const ofThreads = kept.map((key, thread) =>
        sequence([
          ifPending(key),
          thread === 0 && control !== undefined ? attempt(control) : nothing,
          timeLimit(furtherKeysSecondsMax, inTurn(shares.get(thread)?.filter(isPending), attempt)),
        ]),
      );
      await context.run(onEachClient(ofThreads), offset);
      if (signal.aborted) return;
    }
    context.noteRound({
      access,
      keys: kept.filter(isPending),
      othersWorked: othersWorked(),
      ...(isLast && boundSeconds !== undefined && { boundSeconds }),
    });
    if (isLast || boundSeconds === undefined) return;
    if (pending.every(isPending)) {
      const leftNs = Math.max(0, deadlineNs - clock.now());
      await sleep(clock, Math.min(pauseMs * nsPerMs, leftNs), signal).catch(() => {});
      pauseMs = Math.min(pauseMsMax, 2 * pauseMs);
    }
    pending = pending.filter(isPending);
  }
}

const inTurn = (keys: readonly Key[] | undefined, attempt: Attempt): Generator =>
  sequence((n) => (keys?.[n] === undefined ? undefined : attempt(keys[n])));

/** Gives client thread t the t-th generator, if there is one. */
export const onEachClient = (generators: readonly Generator[]): Generator =>
  onClients(
    perThread({ begin: (thread) => generators[Number(thread)] ?? nothing, first: 'longest-free' }),
  );
