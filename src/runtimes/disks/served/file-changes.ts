/**
 * Changes the content of files on a served disk, the simulated disk that a server uses through
 * FUSE. Each change also updates which blocks the file occupies, and the modelled ext4 journal
 * (`volume.transaction`), which decides what a later sync makes durable.
 */
import type { FileInode } from '../model/inodes.ts';
import { sectorBytes } from '../model/file-bytes.ts';
import { blockBytes } from './file-space.ts';
import type { Volume } from './volume.ts';

/**
 * `isMapped` marks the write-back of memory-mapped pages. It succeeds even on a full disk: ext4
 * would have refused the change in memory, whereas FUSE could only lose it afterwards. Returns the
 * number of bytes that were written.
 */
export function writeFile(
  volume: Volume,
  inode: FileInode,
  { start, bytes: all, isMapped }: { start: number; bytes: Uint8Array; isMapped: boolean },
): number {
  volume.writeCounts.all += 1;
  if (all.length > sectorBytes) volume.writeCounts.longerThanSector += 1;
  const space = volume.spaceOf(inode);
  const fits = isMapped || space.fits(start, start + all.length, inode.size);
  const startsInHole = !fits && start < inode.size && !space.fits(start, start + 1, inode.size);
  const lastBytes =
    fits || startsInHole
      ? 0
      : volume.disk.takeLastSpace(inode.content(), shortLength(start, all.length));
  const bytes = lastBytes > 0 ? all.subarray(0, lastBytes) : all;
  const end = start + bytes.length;
  const isInPlace = end <= inode.size && space.isWritten(start, end);
  const needsSpace = !fits && lastBytes === 0;
  const isRefused = needsSpace && volume.disk.isFull;
  if (isMapped) volume.contentOf(inode).isMapped = true;
  try {
    volume.disk.write(inode.content(), start, bytes, needsSpace);
  } finally {
    // Record the new blocks even after an I/O error, because such a write may have stored its
    // beginning. A write refused by a full disk, or one over existing data, adds none.
    if (!isRefused && !isInPlace) {
      space.write(start, Math.min(end, inode.size));
      volume.transaction.delayAllocation(inode);
    }
  }
  return bytes.length;
}

/**
 * How much of a write a full disk still takes: ext4 fills the file's last block. A short record
 * would get to the end of that block later, so it is cut now, unless such records fill it exactly.
 * A short write that begins a file may be all of it, and then no disk would cut it.
 */
function shortLength(start: number, length: number): number {
  const room = blockBytes - (start % blockBytes);
  if (length > room) return room;
  if (start === 0) return 0;
  return blockBytes % length === 0 || length % sectorBytes === 0 ? 0 : Math.floor(length / 2);
}

/** Extending a file creates a hole, which needs no space. */
export function resizeFile(volume: Volume, inode: FileInode, size: number): void {
  const space = volume.spaceOf(inode);
  const oldSize = inode.size;
  volume.disk.resize(inode.content(), size);
  if (size <= oldSize) space.truncate(size);
  volume.transaction.change(inode, 'layout');
}

export interface Allocation {
  readonly start: number;
  readonly end: number;
  readonly kind: 'reserve' | 'zero' | 'punch-hole';
  readonly keepsSize: boolean;
}

/** Implements `fallocate`. */
export function allocateFile(
  volume: Volume,
  inode: FileInode,
  { start, end, kind, keepsSize }: Allocation,
): void {
  const { disk } = volume;
  const space = volume.spaceOf(inode);
  const content = volume.contentOf(inode);
  // `disk.allocate` throws if the disk is full.
  if (kind !== 'punch-hole' && !space.isAllocated(start, end)) disk.allocate();
  if (kind !== 'reserve' && start < content.size) disk.modify(() => content.clear([start, end]));
  if (!keepsSize && end > content.size) disk.resize(content, end);
  if (kind === 'punch-hole') space.punchHole(start, end);
  else space.reserve(start, end);
  if (kind === 'zero') space.zero(start, end);
  volume.transaction.change(inode, 'layout');
}
