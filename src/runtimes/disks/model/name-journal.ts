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
    const undo = applyNameChanges(changes);
    // One host's power failure does not affect a shared folder, so its changes need no undo record.
    if (changes.some(({ folder }) => folder.isShared)) return;
    this.#unsynced.push(undo);
    if (this.#unsynced.length > unsyncedMax) this.#unsynced.shift();
  }

  /** Makes the folder's names durable. */
  sync(folder: FolderInode): void {
    this.#unsynced = leftAfterSync(folder, this.#unsynced, (changes) => changes);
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

/** Returns the changes that undo these. */
export function applyNameChanges(changes: readonly NameChange[]): readonly NameChange[] {
  const undo = changes.map(({ folder, name }) => ({
    folder,
    name,
    inode: folder.entries.get(name),
  }));
  for (const each of changes) apply(each);
  return undo.toReversed();
}

/**
 * The entries that a sync of the folder does not cover. A change that affects two folders is synced
 * in both, with everything that came before it in either.
 */
export function leftAfterSync<Entry>(
  folder: FolderInode,
  entries: readonly Entry[],
  changesOf: (entry: Entry) => readonly NameChange[],
): Entry[] {
  const synced = new Set([folder]);
  // Go from the newest change to the oldest. A change in a synced folder leaves the log, and its
  // other folder then counts as synced for all older changes.
  const remaining = entries.toReversed().filter((entry) => {
    const changes = changesOf(entry);
    if (!changes.some((each) => synced.has(each.folder))) return true;
    for (const each of changes) synced.add(each.folder);
    return false;
  });
  return remaining.toReversed();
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
