/**
 * Finds the range that a sync covers. A write with `O_DSYNC` or `O_SYNC` saves only its own pages.
 * The kernel sends it as writes with that flag and then, from the same thread, a sync without a
 * range. An uncertain sync covers the whole file: less could lose what a program has synced.
 */
import { constants } from 'node:fs';
import type { ByteRange } from '../../model/file-bytes.ts';
import type { FileInode } from '../../model/inodes.ts';
import { type FuseRequest, isMappedWrite, uint64 } from './protocol.ts';

export class SynchronousWrites {
  /** The threads that are between such a write and its sync. */
  readonly #pending = new Map<number, { inode: FileInode; range: ByteRange }>();
  /** Files with unsynced `O_DIRECT` writes, which a flush of the device's cache saves too. */
  readonly #withDirectWrites = new WeakSet<FileInode>();
  /** After a failed write-back, the kernel may fail a sync without sending it. */
  #hasFailedWriteBack = false;

  /** Must be called after each successful write. */
  noteWrite(inode: FileInode, request: FuseRequest): void {
    const { pid, body } = request;
    if (isMappedWrite(request) || pid === 0) return;
    const openFlags = body.readUInt32LE(32);
    // `O_SYNC` includes the bit of `O_DSYNC`.
    if ((openFlags & constants.O_DSYNC) === 0) {
      if ((openFlags & constants.O_DIRECT) !== 0) this.#withDirectWrites.add(inode);
      return;
    }
    const start = uint64(body, 8);
    const end = start + body.readUInt32LE(16);
    // A long write arrives in several requests.
    const [first, last] = this.#pending.get(pid)?.range ?? [start, end];
    this.#pending.set(pid, { inode, range: [Math.min(first, start), Math.max(last, end)] });
  }

  /** Must see each failed request, or a thread's next `fsync` could pass for part of a write. */
  noteFailure({ operation, pid }: FuseRequest): void {
    if (operation !== 'write' && operation !== 'fsync') return;
    if (pid === 0) this.#hasFailedWriteBack = true;
    this.#pending.delete(pid);
  }

  /** The range of the thread's sync; undefined for the whole file. */
  takeRange(inode: FileInode, pid: number): ByteRange | undefined {
    const pending = this.#pending.get(pid);
    this.#pending.delete(pid);
    if (this.#withDirectWrites.delete(inode) || this.#hasFailedWriteBack) return undefined;
    return pending?.inode === inode ? pending.range : undefined;
  }
}
