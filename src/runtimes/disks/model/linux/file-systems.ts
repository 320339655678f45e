/** Where ext4 and XFS differ, with their default mount options. */
import type { ByteRange } from '../file-bytes.ts';
import type { FileOutcome, UnsyncedFile } from './file-outcomes.ts';
import { intersects, roundDown } from './ranges.ts';

export const fileSystems = ['xfs', 'ext4'] as const;
export type FileSystem = (typeof fileSystems)[number];

/** `journalEnd` is the order of the first entry that the journal has lost. */
export function canLeave(
  fileSystem: FileSystem,
  file: UnsyncedFile,
  outcome: FileOutcome,
  journalEnd: number,
): boolean {
  const { byExt4, byXfs } = file.flushed;
  const { size } = outcome;
  if (fileSystem === 'ext4') {
    if (byExt4 === undefined || byExt4.order >= journalEnd) return true;
    return size >= Math.min(byExt4.size, file.size) && !losesIn(file, outcome, [0, byExt4.size]);
  }
  if (byXfs !== undefined && losesIn(file, outcome, byXfs)) return false;
  // XFS stores a new size after the page that it ends in was written. ext4 may store it before.
  if (size <= file.sizes.onDisk) return true;
  return !losesIn(file, outcome, [Math.max(roundDown(size - 1), file.sizes.onDisk), size]);
}

function losesIn({ writes }: UnsyncedFile, { lost, stop }: FileOutcome, range: ByteRange): boolean {
  if (lost.some((each) => intersects(each, range))) return true;
  if (stop === undefined) return false;
  return writes
    .slice(stop.index)
    .some(({ start, end }, index) => intersects([index === 0 ? stop.at : start, end], range));
}
