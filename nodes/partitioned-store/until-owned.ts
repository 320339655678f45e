/**
 * Repeats requests that an owner refused because it does not have the keys, or no longer has them.
 * The owner has done nothing, so the next attempt is a new one with the updated map.
 */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { Env } from '../sdk/env.ts';
import type { OwnerOf, Partitions } from './partitions.ts';

export type UntilOwned = <T>(attempt: (ownerOf: OwnerOf) => Promise<T>) => Promise<T>;

/**
 * Limits the retries to about a second. A move takes only a few round trips, so one that takes
 * longer is stuck.
 */
const attemptsMax = 80;
/** The pause between attempts grows up to this limit. */
const pauseMsMax = 30;

/** Rejects with `partition-moving` when the last attempt is refused too. */
export const untilOwned =
  (env: Pick<Env, 'after' | 'random'>, { ownersNow }: Pick<Partitions, 'ownersNow'>): UntilOwned =>
  async (tryOnce) => {
    for (let attempt = 1; ; attempt++) {
      try {
        return await tryOnce(ownersNow());
      } catch (thrown) {
        const isMoving = thrown instanceof SessionError && thrown.code === 'partition-moving';
        if (!isMoving || attempt === attemptsMax) throw thrown;
      }
      await new Promise<void>((resolve) =>
        env.after(env.random.integer(1, Math.min(attempt, pauseMsMax)), resolve),
      );
    }
  };
