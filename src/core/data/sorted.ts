/** Binary search. Strings are compared by their UTF-16 units, as `<` and `toSorted()` do. */

/**
 * The first index from `from` up to `to` that satisfies `predicate`, or `to` if there is none. The
 * predicate must also be true for all later indexes.
 */
export function firstWhere(
  from: number,
  to: number,
  predicate: (index: number) => boolean,
): number {
  let low = from;
  let high = to;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (predicate(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** The index of the first string that is not less than `text`, or the list's length. */
export const lowerBound = (sorted: readonly string[], text: string): number =>
  firstWhere(0, sorted.length, (index) => sorted[index]! >= text);

/** The strings from `from` (included) to `to` (excluded). */
export const stringsBetween = (
  sorted: readonly string[],
  from: string,
  to: string,
): readonly string[] => sorted.slice(lowerBound(sorted, from), lowerBound(sorted, to));
