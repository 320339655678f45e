/** Runs an action on several items, even if it fails for some. */
import { messageOf } from '../src/core/errors.ts';
import { isOwnBug } from '../src/core/host/own-bug.ts';

/** Acts on all items concurrently; returns the error messages. Rejects for a bug in dsp. */
export async function attemptAll<T>(
  items: readonly T[],
  act: (item: T) => Promise<void>,
): Promise<string[]> {
  const settled = await Promise.allSettled(items.map(act));
  for (const each of settled)
    if (each.status === 'rejected' && isOwnBug(each.reason)) throw each.reason;
  return settled.flatMap((each) => (each.status === 'rejected' ? [messageOf(each.reason)] : []));
}
