/**
 * Finds twins: optional operations (those of unknown outcome) with the same effect. It does not
 * matter which twin takes effect, so a search only needs to try them in one order.
 */
import type { CallEffects } from './effects.ts';

/**
 * For each optional operation, the previous one with the same effect; otherwise -1. The optional
 * operations are those numbered from `required` up to `count`. An operation's effect is the value
 * that it `needs` to find, the one that it `forbids`, and the one that it `leaves`. Values are
 * numbered, and -1 means none.
 */
export function twins(
  effects: CallEffects | undefined,
  required: number,
  count: number,
): Int32Array {
  const twin = new Int32Array(count).fill(-1);
  if (effects === undefined || required === count) return twin;
  const { needs, forbids, leaves, undeclared, values } = effects;
  const last = new Map<number, number>();
  for (let number = required; number < count; number++) {
    // Calls with an undeclared effect, or that forbid a value, are never twins.
    if (undeclared[number] === 1 || forbids[number]! >= 0) continue;
    // Packs the two value numbers into one key.
    const effectKey = needs[number]! * (values + 1) + leaves[number]!;
    twin[number] = last.get(effectKey) ?? -1;
    last.set(effectKey, number);
  }
  return twin;
}
