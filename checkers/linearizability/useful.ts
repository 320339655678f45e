/**
 * Prunes the optional operations (those of unknown outcome) that cannot help any order.
 *
 * An unknown write of 7 helps only if some operation needs a 7: a read that returned it, or a
 * compare-and-set that expected it. If none does, then its successors in an order do not depend on
 * the state, and the order is also valid without it. So it is removed, then possibly an operation
 * that only it needed, and so on. This removes most unknown operations of a register with unique
 * values before any search.
 *
 * The model provides what a call needs and leaves (effects.ts). If it cannot do so for one of the
 * calls, as for a refused compare-and-set, which needs anything but one value, nothing is removed.
 */
import type { CallEffects } from './effects.ts';

/** The numbers of the operations that must be kept, in order. Required ones come first. */
export function usefulOperations(
  effects: CallEffects | undefined,
  numbers: Int32Array,
  required: number,
): Int32Array {
  if (effects === undefined || required === numbers.length) return numbers;
  const { needs, forbids, leaves, undeclared } = effects;
  // By value, how many of the remaining operations need it. -1 in an effect means no value.
  const needed = new Int32Array(effects.values);
  for (let i = 0; i < numbers.length; i++) {
    const number = numbers[i]!;
    if (undeclared[number] === 1 || forbids[number]! >= 0) return numbers;
    if (needs[number]! >= 0) needed[needs[number]!]!++;
  }
  const useful = numbers.slice();
  let length = useful.length;
  // Repeat until nothing more is removed, because a removed operation no longer needs its value.
  for (let before = -1; length !== before;) {
    before = length;
    length = required;
    for (let i = required; i < before; i++) {
      const number = useful[i]!;
      if (leaves[number]! < 0 || needed[leaves[number]!]! > 0) useful[length++] = number;
      else if (needs[number]! >= 0) needed[needs[number]!]!--;
    }
  }
  return length === useful.length ? useful : useful.slice(0, length);
}
