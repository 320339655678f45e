/** Binary search. Strings are compared by their UTF-16 units, as `<` and `toSorted()` do. */

/**
 * The first number from `from` up to `to` for which `holds` is true, or `to` if there is none. It
 * must be true for all numbers after the first.
 */
export function firstWhere(from: number, to: number, holds: (at: number) => boolean): number {
  let [low, high] = [from, to];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** The index of the first string that is not less than `text`, or the list's length. */
export const placeOf = (sorted: readonly string[], text: string): number =>
  firstWhere(0, sorted.length, (at) => sorted[at]! >= text);

/** The strings from `from` (included) to `to` (excluded). */
export const within = (sorted: readonly string[], from: string, to: string): readonly string[] =>
  sorted.slice(placeOf(sorted, from), placeOf(sorted, to));
