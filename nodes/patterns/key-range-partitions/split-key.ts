/** Decides whether a range of keys is split, and at which key. */

export interface SplitLimits {
  /** A range with more keys is split. */
  readonly keysMax: number;
  /** A range whose keys are used more often is split too. */
  readonly usesMax: number;
}

/**
 * The first key of the upper half, or undefined if the range is not split. Both halves have the
 * same number of keys, or are used equally often if the range is split for its load. A single key
 * is never split, however busy it is.
 *
 * `keys` are those of the range in order, `usesOf` returns how often one was used recently.
 */
export function splitKeyOf(
  keys: readonly string[],
  usesOf: (key: string) => number,
  { keysMax, usesMax }: SplitLimits,
): string | undefined {
  const uses = keys.reduce((sum, key) => sum + usesOf(key), 0);
  if (uses > usesMax) return middleOf(keys, usesOf, uses);
  return keys.length > keysMax ? middleOf(keys, () => 1, keys.length) : undefined;
}

/**
 * The weighted median: the first key that has at least half of the weight before it, or else the
 * last key. It is never the first key, so that neither half is empty.
 */
function middleOf(
  keys: readonly string[],
  weightOf: (key: string) => number,
  total: number,
): string | undefined {
  let before = 0;
  for (const [index, key] of keys.entries()) {
    if (index > 0 && before >= total / 2) return key;
    before += weightOf(key);
  }
  return keys.length > 1 ? keys.at(-1) : undefined;
}
