/**
 * Copies and clears parts of a file at a cost that depends on their data, not on their length.
 * Badger extends each log to 2 GB, writes a few pages, and truncates it at its next start.
 */
import type { FileBytes } from './file-bytes.ts';

export interface Extent {
  readonly position: number;
  readonly bytes: Uint8Array;
}

/** Copies of the data from `start` to `end`, in ascending order. All other bytes there are zero. */
export const copySparse = (file: FileBytes, start: number, end: number): Extent[] =>
  file
    .dataRanges(start, end)
    .map(([from, to]) => ({ position: from, bytes: new Uint8Array(file.read(from, to - from)) }));

/** Leaves holes and the file's length as they are. */
export function zeroRange(file: FileBytes, start: number, end: number): void {
  for (const [from, to] of file.dataRanges(start, end)) file.write(from, new Uint8Array(to - from));
}
