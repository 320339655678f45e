/** Chooses the keys that a sweep reads after a step, to find those that are stale. */
import type { Key } from '../../../core/history/entry.ts';
import type { PerformedAction } from '../../../core/history/performed-actions.ts';

/**
 * The share of reads reserved for keys written after the fault was healed. Those can be stale too,
 * for example if the subscriber that invalidates a cache never reconnects.
 */
const rewrittenShareMin = 1 / 3;

/**
 * Returns up to `countMax` of the keys of `writes`, in the order of their last write. A write after
 * `healedNs` usually repairs its key, so keys without one are preferred.
 */
export function keysToRead(
  writes: readonly Pick<PerformedAction, 'key' | 'callNs'>[],
  healedNs: number,
  countMax: number,
): Key[] {
  const lastWrites = [...new Map(writes.map((write) => [write.key, write])).values()].toSorted(
    (a, b) => a.callNs - b.callNs,
  );
  const untouched = lastWrites.filter(({ callNs }) => callNs < healedNs);
  const rewritten = lastWrites.slice(untouched.length);
  const reserved = Math.min(rewritten.length, Math.ceil(rewrittenShareMin * countMax));
  const preferred = sampleEvenly(untouched, countMax - reserved);
  const others = sampleEvenly(rewritten, countMax - preferred.length);
  return [...preferred, ...others].map(({ key }) => key);
}

/** Up to `countMax` keys, the one written last first. `writes` is in the order of their calls. */
export const lastWrittenKeys = (
  writes: readonly Pick<PerformedAction, 'key'>[],
  countMax: number,
): Key[] => [...new Set(writes.map(({ key }) => key).toReversed())].slice(0, countMax);

function sampleEvenly<T>(items: readonly T[], countMax: number): T[] {
  const length = Math.min(items.length, countMax);
  return Array.from({ length }, (_, index) => items[Math.floor((index * items.length) / length)]!);
}
