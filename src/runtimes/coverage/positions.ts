/** Offsets, lines and columns in source text. */

/** Offsets of the first character of each line. */
export const lineStartsOf = (text: string): number[] => [
  0,
  ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1),
];

/** The number of sorted values that are below `limit`. */
export function countBelow(sorted: ArrayLike<number>, limit: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sorted[middle]! < limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Lines count from 1, columns from 0. */
export function positionAt(lineStarts: readonly number[], offset: number) {
  const line = countBelow(lineStarts, offset + 1);
  return { line, column: offset - lineStarts[line - 1]! };
}

/** Text that the simulator has inserted at a position of the source. Lists of them are sorted. */
export interface Insertion {
  readonly line: number;
  readonly column: number;
  readonly length: number;
}

/** Converts a column of the source to the column in the text with the insertions. */
export const columnAfter = (
  insertions: readonly Insertion[],
  line: number,
  column: number,
): number =>
  insertions.reduce(
    (moved, each) => (each.line === line && each.column <= column ? moved + each.length : moved),
    column,
  );

/** The inverse of `columnAfter`. A column inside an insertion maps to the insertion's start. */
export const columnBefore = (
  insertions: readonly Insertion[],
  line: number,
  column: number,
): number =>
  insertions.reduce(
    (moved, each) =>
      each.line === line && each.column < moved
        ? Math.max(each.column, moved - each.length)
        : moved,
    column,
  );
