/**
 * An undo log of the unsynced changes to folder entries (creations, renames and removals). A power
 * failure undoes a random number of the most recent changes, each atomically, as a journaling file
 * system does.
 */
import type { Random } from '../../../core/random.ts';
import type { FolderInode, Inode } from './inodes.ts';

/** Points a name in a folder at an inode, or removes the name if `inode` is undefined. */
export interface NameChange {
  readonly folder: FolderInode;
  readonly name: string;
  readonly inode: Inode | undefined;
}

/**
 * Older changes count as synced, because file systems commit their journal every few seconds. This
 * also limits how many removed files are kept.
 */
const unsyncedMax = 32;

export class NameJournal {
  /** The undo record of each unsynced change, oldest first. */
  #unsynced: (readonly NameChange[])[] = [];

  /** Applies these changes as one atomic step. */
  change(changes: readonly NameChange[]): void {
    const undo = changes.map(({ folder, name }) => ({
      folder,
      name,
      inode: folder.entries.get(name),
    }));
    for (const each of changes) apply(each);
    // One host's power failure does not affect a shared folder, so its changes need no undo record.
    if (changes.some(({ folder }) => folder.isShared)) return;
    this.#unsynced.push(undo.toReversed());
    if (this.#unsynced.length > unsyncedMax) this.#unsynced.shift();
  }

  /**
   * Makes the folder's names durable. A change that affects two folders is synced in both, with
   * everything that came before it in either.
   */
  sync(folder: FolderInode): void {
    const synced = new Set([folder]);
    // Go from the newest change to the oldest. A change in a synced folder leaves the log, and its
    // other folder then counts as synced for all older changes.
    const remaining = this.#unsynced.toReversed().filter((changes) => {
      if (!changes.some((each) => synced.has(each.folder))) return true;
      for (const each of changes) synced.add(each.folder);
      return false;
    });
    this.#unsynced = remaining.toReversed();
  }

  /** Makes all names durable. */
  syncAll(): void {
    this.#unsynced = [];
  }

  /** Whether a power failure may give the inode a name again. */
  mayRestore(inode: Inode): boolean {
    return this.#unsynced.some((undo) => undo.some((each) => each.inode === inode));
  }

  losePower(random: Random): void {
    if (this.#unsynced.length === 0) return;
    const keptCount = random.integer(0, this.#unsynced.length);
    for (const undo of this.#unsynced.slice(keptCount).toReversed())
      for (const each of undo) apply(each);
    this.#unsynced = [];
  }
}

function apply({ folder, name, inode }: NameChange): void {
  const before = folder.entries.get(name);
  if (before !== undefined) before.links -= 1;
  if (inode !== undefined) inode.links += 1;
  if (inode !== undefined && folder.isShared) inode.isShared = true;
  // A folder that overlays a real one keeps the removed name as `undefined`, which hides the real
  // file.
  if (inode === undefined && folder.real === undefined) folder.entries.delete(name);
  else folder.entries.set(name, inode);
}
