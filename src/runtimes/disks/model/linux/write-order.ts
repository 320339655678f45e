/**
 * The model `ordered`: each file keeps a prefix of its unsynced writes. Files stay independent of
 * each other, and every outcome is also one of ext4 or XFS.
 */
import {
  dataKept,
  dataLost,
  type FileOutcome,
  stopBefore,
  type UnsyncedFile,
} from './file-outcomes.ts';

/**
 * Adjusts an outcome that keeps all data, loses it, or stops at a write, so that it leaves no gap.
 * `journalEnd` is the order of the first entry that the journal has lost.
 */
export function asPrefix(
  file: UnsyncedFile,
  outcome: FileOutcome,
  journalEnd: number,
): FileOutcome {
  const { pages, writes } = file;
  const { lost, stop, size } = outcome;
  // The pages of a failed sync never arrive, so nothing after them may.
  if (lost.length > 0 || pages.failed.size > 0) return shortestPrefix(file);
  if (journalEnd !== Infinity) {
    // Appends after the journal's end are lost, so the overwrites among them must be lost too.
    const inTime = writes.findLastIndex(({ order }) => order < journalEnd) + 1;
    if (inTime === 0) return shortestPrefix(file);
    if (inTime <= (stop?.index ?? writes.length - 1)) return stopBefore(file, inTime);
  }
  const endsInZeros = stop && size > Math.max(stop.at, writes[stop.index]!.sizeBefore);
  return endsInZeros ? stopBefore(file, stop.index) : outcome;
}

/** After `append(100); truncate(50)` the size is 50, so losing the append would leave zeros. */
function shortestPrefix(file: UnsyncedFile): FileOutcome {
  if (file.flushed.byXfs === undefined) return dataLost(file);
  return file.writes.length > 0 ? stopBefore(file, 0) : dataKept(file);
}
