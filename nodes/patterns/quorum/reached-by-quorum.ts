/**
 * The highest value that a quorum of the members has reached or passed, or 0 if there are too few.
 * A leader asks at every answer, and for so few values counting is faster than sorting.
 */
export function reachedByQuorum(values: readonly number[], quorumSize: number): number {
  let highest: number | undefined;
  for (let place = 0; place < values.length; place++) {
    const candidate = values[place]!;
    if (highest !== undefined && candidate <= highest) continue;
    let count = 0;
    for (let other = 0; other < values.length; other++) if (values[other]! >= candidate) count++;
    if (count >= quorumSize) highest = candidate;
  }
  return highest ?? 0;
}
