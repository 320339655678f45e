/**
 * The highest value that a quorum of the members has reached or passed, or 0 if there are too few.
 * The leader calls this for every reply, and for so few values counting is faster than sorting.
 */
export function reachedByQuorum(values: readonly number[], quorumSize: number): number {
  let highest: number | undefined;
  for (let i = 0; i < values.length; i++) {
    const candidate = values[i]!;
    if (highest !== undefined && candidate <= highest) continue;
    let count = 0;
    for (let other = 0; other < values.length; other++) if (values[other]! >= candidate) count++;
    if (count >= quorumSize) highest = candidate;
  }
  return highest ?? 0;
}
