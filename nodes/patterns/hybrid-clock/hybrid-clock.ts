/**
 * Hybrid Clock: times that respect cause and effect like those of a Lamport clock, and are close to
 * the real date, so that a client can read the state as of noon.
 *
 * An event gets the host's time, unless the node has already given or received a time that late;
 * then it gets the next one after that. The host's time alone is not enough:
 *   n1's clock is 2 s ahead and stamps a write with 12:00:02;
 *   a client reads it, and writes the same key at n2, which stamps that with 12:00:00;
 *   a read of the newest version returns the value that was replaced.
 * A clock that is ahead pulls the others forward. They count on from there until their hosts'
 * clocks have caught up.
 *
 * No time may be given twice across a restart either: see `lamport-clock/durable-limit.ts`.
 * Source: Kulkarni, Demirbas, Madappa, Avva, Leone 2014, "Logical Physical Clocks".
 */
import type { Env } from '../../sdk/env.ts';
import { readSmallFile, writeSmallFile } from '../../sdk/small-file.ts';
import { durableLimit } from '../lamport-clock/durable-limit.ts';
import type { LamportClock } from '../lamport-clock/lamport-clock.ts';

/** Its times are numbers: milliseconds since 1970 times 1000, plus a counter. */
export type HybridClock = LamportClock;

export type OpenHybridClock = typeof openHybridClock;

const fileName = 'hybrid-clock';
export const timesPerMs = 1000;

/** How far ahead the limit on disk is when it is written. */
const defaultReservedMs = 10_000;

/** The host's date as a time of this clock. */
export const hostTime = ({ wallNow }: Pick<Env, 'wallNow'>): number =>
  Math.floor(wallNow()) * timesPerMs;

/**
 * Accepts a time that a client sends, so that no later event has an earlier one; false if it is
 * refused.
 *
 * Times of other nodes are always accepted, because a clock produced them. A client may send any
 * time, for example the year 2200. A clock that accepted it would pull all other clocks forward,
 * and none of them would ever be close to the date again.
 */
export type ReceiveClientTime = (clock: HybridClock, time: number) => Promise<boolean>;

/** Accepts only a time that this node's clock has already reached, so no client moves it. */
export const receiveClientTime: ReceiveClientTime = (clock, time) =>
  Promise.resolve(time <= clock.tick());

/** Whether a clock has been opened on this disk. */
export const hasStoredLimit = async ({ files }: Pick<Env, 'files'>): Promise<boolean> =>
  (await files.read(fileName)) !== undefined;

/** Throws `DiskDamaged` for a limit that cannot be read. */
export async function openHybridClock(
  env: Pick<Env, 'files' | 'wallNow'>,
  reservedMs?: number,
): Promise<HybridClock> {
  const start = Number((await readSmallFile(env.files, fileName)) ?? 0);
  return hybridClock(env, start, (limit) => writeSmallFile(env.files, fileName, limit), reservedMs);
}

/** Starts at `start`, and stays below a limit that `persist` has made durable. */
export async function hybridClock(
  env: Pick<Env, 'wallNow'>,
  start: number,
  persist: (limit: number) => Promise<void>,
  reservedMs = defaultReservedMs,
): Promise<HybridClock> {
  const reserved = reservedMs * timesPerMs;
  let now = Math.max(start, hostTime(env));
  const limit = await durableLimit(now, reserved, persist);
  return {
    get now() {
      return now;
    },
    tick() {
      if (now === limit.reached)
        throw new Error(`the hybrid clock has reached its limit, ${limit.reached}`);
      // Follow the host's clock, but stay a quarter of the reserve below the limit on disk, so that
      // there is room to count. If the host's clock jumps further, the rest of the jump counts once
      // `receive` has written a new limit.
      const hostTimeMax = limit.reached - reserved / 4;
      now = Math.max(now + 1, Math.min(hostTime(env), hostTimeMax));
      return now;
    },
    async receive(time) {
      await limit.makeRoomAfter(Math.max(now, time, hostTime(env)));
      now = Math.max(now, time);
    },
  };
}
