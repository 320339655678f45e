/** Puts a role's mounts into the files of a simulated node, which never change the real ones. */
import { basename, dirname } from 'node:path';
import type { HostMount } from '../../../core/seams/role.ts';
import type { FileTree } from '../../../runtimes/disks/model/file-tree.ts';
import type { Inode } from '../../../runtimes/disks/model/inodes.ts';
import { placesIn } from './places.ts';

/** A tree outlives the restarts of its node, and is replaced when the disk is emptied. */
const mounted = new WeakSet<FileTree>();

export function mountAll(
  tree: FileTree,
  mounts: readonly HostMount[],
  dataFolder: string,
  nowMs: number,
): void {
  if (mounted.has(tree)) return;
  mounted.add(tree);
  const places = placesIn(tree, () => '/');
  const call = { syscall: 'mount' };
  const inodeOf = ({ content, source }: HostMount): Inode | undefined =>
    content === 'empty'
      ? tree.newFolder(nowMs, 0o755)
      : places.existingOr(['ENOENT'], content === 'disk' ? dataFolder : source, call)?.inode;
  const points = mounts.flatMap((mount) => {
    const inode = inodeOf(mount);
    return inode === undefined ? [] : mount.paths.map((path) => ({ path, inode }));
  });
  for (const { path, inode } of points.toSorted((a, b) => a.path.length - b.path.length)) {
    tree.provideFolder(dirname(path), nowMs, false);
    places.folder(dirname(path), call).entries.set(basename(path), inode);
  }
}
