/**
 * Chooses the keys for the operations that test recovery, in a workload whose operations may
 * succeed only once per key, such as booking a seat.
 *
 * Users seed data for the keys of the load, so the lowest unused integers are the most likely to
 * exist. A key that failed may be used up, or beyond the seeded data, so retries alternate between
 * one of the first spare keys and a new one. Keys of the load are never used: a cached response for
 * one of them would not show that the service works.
 */
import type { Key } from '../../core/history/entry.ts';

/** The number of first spare keys that retries return to. */
const revisitedMax = 3;

/**
 * Returns a function that gives a thread its next key. `isUnreached` reports that the thread's last
 * attempt got no response, so its key is not what failed and is used again.
 */
export function spareKeys(
  usedKeys: readonly Key[],
  isUnreached: (thread: number) => boolean,
): (thread: number) => number {
  const used = new Set(usedKeys);
  /** The spare keys handed out so far, in ascending order. */
  const taken: number[] = [];
  /** Each thread's last key, and the number of that attempt, from 0. */
  const latest = new Map<number, { readonly key: number; readonly attempt: number }>();
  const takeNew = (): number => {
    let key = (taken.at(-1) ?? 0) + 1;
    while (used.has(key)) key += 1;
    taken.push(key);
    return key;
  };
  return (thread) => {
    const last = latest.get(thread);
    if (last !== undefined && isUnreached(thread)) return last.key;
    const attempt = last === undefined ? 0 : last.attempt + 1;
    // Even attempts take a new key. Odd ones cycle through the first spare keys, each thread from
    // its own offset.
    const index = (thread + Math.floor(attempt / 2)) % Math.min(revisitedMax, taken.length);
    const key = attempt % 2 === 0 ? takeNew() : taken[index]!;
    latest.set(thread, { key, attempt });
    return key;
  };
}
