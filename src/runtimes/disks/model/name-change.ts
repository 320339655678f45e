/** Changes to the entries of folders: creations, renames and removals. */
import type { FolderInode, Inode } from './inodes.ts';

/** Points a name in a folder at an inode, or removes the name if `inode` is undefined. */
export interface NameChange {
  readonly folder: FolderInode;
  readonly name: string;
  readonly inode: Inode | undefined;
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
