/**
 * The extended attributes of a served disk's files and folders. ext4 and XFS journal them in order
 * with the names. So each is stored as a name in a hidden folder of its inode, and a power failure
 * treats it like any other name.
 */
import { detachedFile } from '../model/detached-file.ts';
import type { FileInode, Inode } from '../model/inodes.ts';
import { nameChangesOf } from '../model/linux/metadata-journal.ts';
import type { Volume } from './volume.ts';

/** Leaves out `system.`: the disk would store access control lists without enforcing them. */
export const isSupportedXattr = (name: string): boolean => /^(user|trusted|security)\./.test(name);

export const xattrNamesOf = ({ xattrs }: Inode): string[] => [...(xattrs?.entries.keys() ?? [])];

export function xattrOf({ xattrs }: Inode, name: string): Uint8Array | undefined {
  const holder = xattrs?.entries.get(name);
  return holder?.kind === 'file' ? holder.content().content() : undefined;
}

/** Without a value, it removes the attribute. */
export function setXattr(volume: Volume, inode: Inode, name: string, value?: Uint8Array): void {
  const { changedMs } = inode.attributes;
  inode.xattrs ??= volume.disk.tree.newFolder(changedMs, 0);
  volume.change(changedMs, { folder: inode.xattrs, name, inode: value && holderOf(inode, value) });
  volume.transaction.change(inode, 'attributes');
}

/** Completes an `fsync` of the inode. In the POSIX model, a commit alone makes no name durable. */
export function syncXattrs({ disk: { tree } }: Volume, { xattrs }: Inode): void {
  if (xattrs === undefined) return;
  const unsynced = tree.journal.entries.flatMap(nameChangesOf);
  if (unsynced.some(({ folder }) => folder === xattrs)) tree.syncFolder(xattrs);
}

/** A file in memory. The kernel never sees it, so it needs no inode number. */
function holderOf({ attributes }: Inode, value: Uint8Array): FileInode {
  const holder = detachedFile(0, { ...attributes });
  holder.content().append(value);
  return holder;
}
