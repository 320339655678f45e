/** The last unsynced writes to a file, so that a power failure can stop between or inside them. */
import { type ByteRange, sectorBytes } from '../file-bytes.ts';
import type { Stamp } from './metadata-journal.ts';
import { roundDown, roundUp } from './ranges.ts';

export interface RecentWrite extends Stamp {
  readonly start: number;
  readonly end: number;
  readonly sizeBefore: number;
  /** What it replaced. Zeros follow if that is shorter than the write. */
  readonly replaced: Uint8Array;
  /** A position at which a power failure can tear it, so that both sides have changes. */
  readonly tearAt: number | undefined;
}

/** Older writes are kept or lost together with the others in their sector. */
const writesMax = 128;
const replacedBytesMax = 2 ** 20;

export class RecentWrites {
  /** Oldest first. */
  readonly all: RecentWrite[] = [];
  #replacedBytes = 0;

  /** `hasData` returns whether a position was outside a hole before the write. */
  add(
    write: Omit<RecentWrite, 'tearAt'>,
    bytes: Uint8Array,
    hasData: (position: number) => boolean,
  ): void {
    const tearAt =
      tearIn(changedRange(write.start, write.replaced, bytes), bytes.length, hasData) ??
      (this.#continuesAtPage(write.start) ? write.start : undefined);
    this.all.push({ ...write, tearAt });
    this.#replacedBytes += write.replaced.length;
    while (
      this.all.length > writesMax ||
      (this.#replacedBytes > replacedBytesMax && this.all.length > 2)
    )
      this.#replacedBytes -= this.all.shift()!.replaced.length;
  }

  /** FUSE splits a write after its first page, if that is not cached. */
  #continuesAtPage(start: number): boolean {
    const last = this.all.at(-1);
    return last?.end === start && start === roundDown(start) && last.start > roundDown(last.start);
  }
}

/** Leaves out the unchanged sectors at both ends: a tear there would not show. */
function changedRange(position: number, replaced: Uint8Array, bytes: Uint8Array): ByteRange {
  if (replaced.length === 0) return [position, position + bytes.length];
  const isSame = (from: number, to: number): boolean =>
    Buffer.compare(
      replaced.subarray(from - position, to - position),
      bytes.subarray(from - position, to - position),
    ) === 0;
  let start = position;
  let end = position + bytes.length;
  while (start < end && isSame(start, roundUp(start + 1, sectorBytes)))
    start = roundUp(start + 1, sectorBytes);
  while (start < end && isSame(Math.max(start, roundDown(end - 1, sectorBytes)), end))
    end = roundDown(end - 1, sectorBytes);
  return [start, end];
}

/**
 * Prefers the middle of the last page, which also tears a database's page of that size. A new block
 * and a small write can only be torn between two pages.
 */
function tearIn(
  [start, end]: ByteRange,
  length: number,
  hasData: (position: number) => boolean,
): number | undefined {
  if (start >= end) return undefined;
  const lastPage = roundDown(end - 1);
  const from = roundDown(Math.max(start, lastPage), sectorBytes);
  const middle = roundDown((from + roundUp(end, sectorBytes)) / 2, sectorBytes);
  if (length > sectorBytes && middle > from && hasData(lastPage)) return middle;
  return lastPage > start ? lastPage : undefined;
}
