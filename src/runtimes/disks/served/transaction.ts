/**
 * Decides whether the sync of a file also makes all earlier changes of names durable.
 *
 * ext4 collects all changes of metadata in one running transaction. A sync commits it only if it
 * has a change of the synced file that the sync has to store (`ext4_fsync_journal` in the kernel).
 * Overwriting data in place is none. It may change the file's time, which `fsync` stores, but not
 * within one tick of the kernel's clock and not with `lazytime`, so no program can rely on that.
 */
import type { Inode } from '../model/inodes.ts';

/** `layout` is needed to read the data: that the file exists, its size and its blocks. */
type Change = 'layout' | 'attributes';

export class Transaction {
  #changed = new WeakMap<Inode, Change>();
  /** Files whose new blocks enter the transaction that is running when their data is written. */
  #delayed = new WeakSet<Inode>();

  change(inode: Inode, change: Change): void {
    if (this.#changed.get(inode) !== 'layout') this.#changed.set(inode, change);
  }

  /** The file was appended to, or written where it never was before. */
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

  /** The data of all files is on the disk, or lost. */
  forgetDelayed(): void {
    this.#delayed = new WeakSet();
  }
}
