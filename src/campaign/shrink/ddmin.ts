/**
 * Delta debugging: reduces a list to the part that makes a test fail, by leaving out smaller and
 * smaller pieces.
 *
 * The algorithm is ddmin of Zeller & Hildebrandt, "Simplifying and Isolating Failure-Inducing
 * Input" (2002), in the form that tries complements only. If the test is deterministic, the result
 * is 1-minimal: without any single item the test passes. Pieces are tried from the end, because
 * late items are the most likely to be unnecessary.
 */

/**
 * The remaining items. `stillFails` receives lists in the order of `items`; `items` itself must
 * fail.
 */
export async function ddmin<T>(
  items: readonly T[],
  stillFails: (kept: readonly T[]) => Promise<boolean>,
): Promise<readonly T[]> {
  let kept = items;
  let size = kept.length;
  while (kept.length > 0 && size > 0) {
    const before = kept.length;
    for (let end = kept.length; end > 0; end -= size) {
      const without = kept.toSpliced(Math.max(0, end - size), Math.min(size, end));
      if (await stillFails(without)) kept = without;
    }
    // After a removal, items that were necessary may have become unnecessary, so single items are
    // tried until none can be removed.
    if (size > 1) size = Math.ceil(size / 2);
    else if (kept.length === before) break;
  }
  return kept;
}
