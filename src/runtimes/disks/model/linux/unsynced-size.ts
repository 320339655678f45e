/**
 * The sizes that a file may have after a power failure. Appends reach the journal when their pages
 * are written, so the size on the disk lags behind.
 */
import { firstWhere } from '../../../../core/data/sorted.ts';
import type { Stamp } from './metadata-journal.ts';

interface Append extends Stamp {
  readonly sizeBefore: number;
}

export class UnsyncedSize {
  /** The size once the journal is committed, if no page is written. */
  onDisk: number;
  /** The writes that made the file longer, oldest first. */
  readonly appends: Append[] = [];

  constructor(onDisk: number) {
    this.onDisk = onDisk;
  }

  /** The largest size that the journal can hold before its entry with this order. */
  limitBefore(order: number): number {
    const { appends } = this;
    const next = appends[firstWhere(0, appends.length, (index) => appends[index]!.order > order)];
    return Math.max(this.onDisk, next?.sizeBefore ?? Infinity);
  }

  /** When the file grew beyond this size, which must be from `onDisk` to below the current one. */
  exceededAtMs(size: number): number {
    const { appends } = this;
    const next = firstWhere(0, appends.length, (index) => appends[index]!.sizeBefore > size);
    return appends[next - 1]!.atMs;
  }
}
