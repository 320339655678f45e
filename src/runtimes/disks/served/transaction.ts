/**
 * Decides whether the sync of a file also makes all earlier changes of names durable.
 *
 * ext4 collects all metadata changes in one running transaction. A sync commits it only if it
 * contains a change of the synced file that the sync must store (`ext4_fsync_journal` in the
 * kernel). Overwriting data in place is not such a change. It may update the file's modification
 * time, which `fsync` stores, but not within one tick of the kernel's clock and not with
 * `lazytime`, so no program can rely on that.
 */
import type { Inode } from '../model/inodes.ts';

/** `layout` changes are needed to read the data: the file's existence, size and blocks. */
type Change = 'layout' | 'attributes';

export class JournalTransaction {
  #changed = new WeakMap<Inode, Change>();
  /** Files with delayed allocation: their new blocks join the transaction at write-back. */
  #delayed = new WeakSet<Inode>();

  change(inode: Inode, change: Change): void {
    if (this.#changed.get(inode) !== 'layout') this.#changed.set(inode, change);
  }

  /** Records that the file was appended to, or written in blocks that had never been written. */
  delayAllocation(inode: Inode): void {
    this.#delayed.add(inode);
  }

  /** Returns whether this sync has to commit. `isDataOnly` is `fdatasync`. */
  sync(inode: Inode, isDataOnly: boolean): boolean {
    if (this.#delayed.delete(inode)) return true;
    const change = this.#changed.get(inode);
    return change === 'layout' || (change === 'attributes' && !isDataOnly);
  }

  commit(): void {
    this.#changed = new WeakMap();
  }

  /** Called when the data of all files has been written to the disk, or lost. */
  forgetDelayed(): void {
    this.#delayed = new WeakSet();
  }
}
