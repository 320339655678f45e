/**
 * Finds twins: optional operations (those of unknown outcome) with the same effect. It does not
 * matter which twin takes effect, so a search only needs to try them in one order.
 */
import type { Effects } from './effects.ts';

/** For each optional operation, the previous one with the same effect; otherwise -1. */
export function twins(effects: Effects | undefined, required: number, count: number): Int32Array {
  const twin = new Int32Array(count).fill(-1);
  if (effects === undefined || required === count) return twin;
  const { needs, forbids, leaves, unsaid, values } = effects;
  const last = new Map<number, number>();
  for (let number = required; number < count; number++) {
    if (unsaid[number] === 1 || forbids[number]! >= 0) continue;
    const effectKey = needs[number]! * (values + 1) + leaves[number]!;
    twin[number] = last.get(effectKey) ?? -1;
    last.set(effectKey, number);
  }
  return twin;
}
