/**
 * Lamport Clock: a counter that orders events of different nodes without using the hosts' clocks.
 * Every event has a higher time than the events that may have caused it.
 *
 * Every event takes the next number, every message carries its sender's time, and the receiver
 * continues from the higher of the two. Counting alone is not enough:
 *   n1 writes x at time 50; a client reads it at n2, which has counted to 7, and writes x again
 *     there: at time 8;
 *   compared by time, the second write looks older than the first, and it is lost.
 * Times must not go back across a restart either, so the node has a limit on disk, far ahead, and
 * never counts past it. The next start continues from that limit; skipping numbers is harmless.
 * Source: Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System".
 */
import type { Env } from '../../sdk/env.ts';
import { durableLimit } from './durable-limit.ts';
import { readLimit, writeLimit } from './limit-file.ts';

export interface LamportClock {
  /** The time of the last event. Replies to messages carry it. */
  readonly now: number;
  /** The time of a new event: higher than any that the node gave or received. */
  tick(): number;
  /** Receives the time of a message. Resolves when all later events have higher times. */
  receive(time: number): Promise<void>;
}

export type OpenLamportClock = typeof openLamportClock;

/** Throws `DiskDamaged` for a limit that cannot be read. */
export const openLamportClock = async ({ files }: Pick<Env, 'files'>): Promise<LamportClock> =>
  lamportClock(await readLimit(files), (limit) => writeLimit(files, limit));

/**
 * How far ahead the limit is when it is written. It is written again when half of that is used, so
 * a node would have to count half a million events while its disk writes one small file.
 */
const reserved = 1_000_000;

/** Starts at `start`, and stays below a limit that `persist` has made durable. */
export async function lamportClock(
  start: number,
  persist: (limit: number) => Promise<void>,
): Promise<LamportClock> {
  let now = start;
  const limit = await durableLimit(start, reserved, persist);
  return {
    get now() {
      return now;
    },
    tick() {
      if (now === limit.reached)
        throw new Error(`the Lamport clock has reached its limit, ${limit.reached}`);
      return ++now;
    },
    async receive(time) {
      await limit.makeRoomAfter(Math.max(now, time));
      now = Math.max(now, time);
    },
  };
}
