/**
 * Maps each entry of a history to its line in the file. Most files have one entry per line, so only
 * the entries are stored at which the difference between line and entry index changes.
 */
export interface LineNumbers {
  /** Called for each entry in turn. */
  add(index: number, line: number): void;
  /** Returns 0 for an entry that does not exist. */
  readonly lineOf: (index: number) => number;
}

export function lineNumbers(): LineNumbers {
  // A run is a series of entries with the same distance, `line - index`. These parallel arrays have
  // the first entry and the distance of each run.
  const runStarts: number[] = [];
  const distances: number[] = [];
  let distance = Number.NaN;
  let count = 0;
  return {
    add(index, line) {
      count = index + 1;
      if (line - index === distance) return;
      distance = line - index;
      runStarts.push(index);
      distances.push(distance);
    },
    lineOf(index) {
      if (!(index >= 0 && index < count)) return 0;
      // Binary search for the last run that starts at or before the entry.
      let from = 0;
      let to = runStarts.length;
      while (to - from > 1) {
        const middle = (from + to) >> 1;
        if (runStarts[middle]! <= index) from = middle;
        else to = middle;
      }
      return index + distances[from]!;
    },
  };
}
