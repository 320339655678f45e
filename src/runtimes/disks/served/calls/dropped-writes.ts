/**
 * The writes that a failed sync has dropped. Linux reports the error once and marks their pages
 * clean, so programs still read them, and no later sync stores them.
 *
 * They vanish before the node's next start. A server that stops has then done all it can: with a
 * warm cache it would recover records that its disk lacks, and only direct I/O could tell.
 *
 * Only bytes that are written again are saved. Linux would save the rest of their page too, unless
 * it had evicted that page, on which no program can rely.
 */
import type { FileInode } from '../../model/inodes.ts';
import type { WriteOrder } from '../../model/linux/metadata-journal.ts';
import { decodeChanges } from '../fuse/attributes.ts';
import { type FuseRequest, uint64 } from '../fuse/protocol.ts';

/** What the disk held before a write. */
interface OldBytes {
  readonly start: number;
  readonly bytes: Uint8Array;
  readonly fileSize: number;
}

/** A sync may fail for only some of its writes, so these many of each file suffice. */
const writesMax = 64;
/** The modes of `fallocate` above this one change content. */
const keepSize = 1;

export class DroppedWrites {
  /** Both have the oldest write first. */
  readonly #unsynced = new Map<FileInode, OldBytes[]>();
  readonly #dropped = new Map<FileInode, OldBytes[]>();

  get isEmpty(): boolean {
    return this.#dropped.size === 0;
  }

  /** Must see each request before it is carried out. `mayDrop`: the file's next sync will fail. */
  note({ operation, body }: FuseRequest, file: FileInode, mayDrop: boolean): void {
    if (operation === 'fsync' || file.content().isSynced) this.#unsynced.delete(file);
    if (operation === 'setattr') this.#replace(file, decodeChanges(body, 0).size ?? Infinity);
    if (operation === 'fallocate' && body.readUInt32LE(24) > keepSize)
      this.#replace(file, uint64(body, 8), uint64(body, 8) + uint64(body, 16));
    if (operation !== 'write') return;
    const start = uint64(body, 8);
    const length = body.readUInt32LE(16);
    cut(this.#dropped, file, start, start + length);
    const writes = this.#unsynced.get(file) ?? [];
    if (!mayDrop || writes.length >= writesMax) return;
    const bytes = new Uint8Array(length);
    if (start < file.size) bytes.set(file.content().slice(start, length));
    this.#unsynced.set(file, [...writes, { start, bytes, fileSize: file.size }]);
  }

  /** Drops the file's noted writes, and returns their size. */
  drop(file: FileInode): number {
    const writes = file.content().isSynced ? [] : (this.#unsynced.get(file) ?? []);
    if (writes.length > 0) this.#dropped.set(file, [...(this.#dropped.get(file) ?? []), ...writes]);
    return writes.reduce((sum, { bytes }) => sum + bytes.length, 0);
  }

  forgetUnsynced(): void {
    this.#unsynced.clear();
  }

  /**
   * Puts the old content back. With ordered writes, dropped appends at the end of a file are cut
   * off instead of zeroed. The disk must not be mounted.
   */
  evict(writeOrder: WriteOrder): void {
    for (const [file, writes] of this.#dropped) {
      if (file.links === 0) continue;
      for (const { start, bytes, fileSize } of writes.toReversed()) {
        if (writeOrder === 'in-order' && start + bytes.length >= file.size)
          file.content().truncate(Math.max(start, fileSize));
        if (start < file.size) file.content().write(start, bytes.subarray(0, file.size - start));
      }
      file.content().sync();
    }
    this.#dropped.clear();
  }

  #replace(file: FileInode, from: number, to = Infinity): void {
    cut(this.#unsynced, file, from, to);
    cut(this.#dropped, file, from, to);
  }
}

function cut(byFile: Map<FileInode, OldBytes[]>, file: FileInode, from: number, to: number): void {
  const rest = byFile.get(file)?.flatMap(({ start, bytes, fileSize }) =>
    [
      { start, bytes: bytes.subarray(0, Math.max(0, from - start)), fileSize },
      { start: Math.max(start, to), bytes: bytes.subarray(Math.max(0, to - start)), fileSize },
    ].filter((part) => part.bytes.length > 0),
  );
  if (rest !== undefined) byFile.set(file, rest);
}
