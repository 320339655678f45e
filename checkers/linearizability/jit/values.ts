/**
 * Counts which operations still need a value and which can still write it, so that the search of a
 * register can backtrack early.
 *
 *   Stranded. Overwriting value v is fatal when a required operation that has not taken effect
 *   still needs v, and no remaining operation writes v: neither pending, nor later, nor unknown.
 *
 *   Idle. A pending write of a value that no remaining operation needs may take effect directly
 *   before another write, because nothing between them could observe it. That does not hold while
 *   a refused compare-and-set is pending: it needs the value to be *anything but* one, and an idle
 *   write may be what changed the value.
 *
 *     write 1 ends; then concurrently: write 2, write 3, and a refused compare-and-set 1 → 9.
 *     If write 2 is placed directly before write 3, "write 2, write 3, refused" is still possible.
 *     But if the second write is of 1 again, only "write 2, refused, write 1" explains the history,
 *     and "write 2, write 1" has no room for the refusal.
 *
 * Required operations must take effect, and have the numbers below `required`. Optional ones have
 * an unknown outcome, and may take effect or not. An operation's effect is the value that it
 * `needs` to find, the one that it `forbids`, and the one that it `leaves`. Values are numbered,
 * and -1 means none.
 */
import type { CallEffects } from '../effects.ts';
import type { Problem } from '../problem.ts';

export interface ValueCounts extends CallEffects {
  /** Records that the operation took effect. */
  taken(operation: number): void;
  /** The inverse of `taken`. */
  putBack(operation: number): void;
  /** Whether overwriting `state` by this operation is fatal. */
  strands(state: number, operation: number): boolean;
  /** Whether no remaining operation writes the value. */
  isLost(value: number): boolean;
  /** Whether a pending required write can be placed directly before another one unobserved. */
  isIdleWrite(operation: number): boolean;
}

/** The counts before any operation has taken effect. */
export function valueCountsOf({ required, size }: Problem, effects: CallEffects): ValueCounts {
  const { needs, forbids, leaves, values } = effects;
  // By value: how many operations that have not taken effect need it, and how many write it.
  const neededByRequired = new Int32Array(values);
  const neededByOptional = new Int32Array(values);
  const producers = new Int32Array(values);
  const anyForbids = forbids.some((value) => value >= 0);

  function count(operation: number, by: 1 | -1): void {
    const needed = needs[operation]!;
    if (needed >= 0) {
      if (operation < required) neededByRequired[needed]! += by;
      else neededByOptional[needed]! += by;
    }
    const left = leaves[operation]!;
    if (left >= 0) producers[left]! += by;
  }

  for (let operation = 0; operation < size; operation++) count(operation, 1);
  return {
    ...effects,
    taken: (operation) => count(operation, -1),
    putBack: (operation) => count(operation, 1),
    strands(state, operation) {
      if (producers[state]! > 0) return false;
      const itself = operation < required && needs[operation] === state ? 1 : 0;
      return neededByRequired[state]! > itself;
    },
    isLost: (value) => producers[value] === 0,
    isIdleWrite(operation) {
      if (anyForbids || needs[operation]! >= 0) return false;
      const value = leaves[operation]!;
      return neededByRequired[value] === 0 && neededByOptional[value] === 0;
    },
  };
}
