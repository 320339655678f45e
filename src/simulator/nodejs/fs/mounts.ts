/** Adds a role's mounts to the file tree of a simulated node. Writes never reach the real files. */
import { basename, dirname } from 'node:path';
import { isWithin } from '../../../core/host/paths.ts';
import type { HostMount } from '../../../core/seams/role.ts';
import { FileTree } from '../../../runtimes/disks/model/file-tree.ts';
import type { Inode } from '../../../runtimes/disks/model/inodes.ts';
import { placesIn } from './places.ts';

/**
 * The trees that already have their mounts. A tree outlives the restarts of its node, and is
 * replaced when the disk is emptied.
 */
const mounted = new WeakSet<FileTree>();

const call = { syscall: 'mount' };

/** Returns the file or folder of a mount for a node's tree, or undefined if it is not shared. */
export type SharedFiles = (mount: HostMount, tree: FileTree, nowMs: number) => Inode | undefined;

/**
 * Creates the storage for the mounts that several nodes share in one run. `byNode` lists the mounts
 * of each node.
 */
export function sharedFiles(byNode: readonly (readonly HostMount[])[]): SharedFiles {
  const storage = new FileTree();
  storage.root.isShared = true;
  storage.numberFrom(2 ** 32);
  const places = placesIn(storage, () => '/');
  // Each tree gets its own range of inode numbers, so that shared and private files never clash.
  let ranges = 1;
  return ({ content, source, isShared }, tree, nowMs) => {
    // `./uploads` of one service is a part of the `.` of another.
    const overlaps = (other: HostMount): boolean =>
      other.isShared && (isWithin(source, other.source) || isWithin(other.source, source));
    if (!isShared || byNode.filter((mounts) => mounts.some(overlaps)).length < 2) return undefined;
    tree.numberFrom((ranges += 1) * 2 ** 32);
    const path = content === 'copy' ? source : `/dsp-volumes/${encodeURIComponent(source)}`;
    if (content !== 'copy') storage.provideFolder(path, nowMs, false);
    return places.existingOr(['ENOENT'], path, call)?.inode;
  };
}

export function mountAll(
  tree: FileTree,
  mounts: readonly HostMount[],
  dataFolder: string,
  nowMs: number,
  shared?: SharedFiles,
): void {
  if (mounted.has(tree)) return;
  mounted.add(tree);
  const places = placesIn(tree, () => '/');
  const inodeOf = ({ content, source }: HostMount): Inode | undefined =>
    content === 'empty'
      ? tree.newFolder(nowMs, 0o755)
      : places.existingOr(['ENOENT'], content === 'disk' ? dataFolder : source, call)?.inode;
  const points = mounts.flatMap((mount) => {
    const inode = shared?.(mount, tree, nowMs) ?? inodeOf(mount);
    return inode === undefined ? [] : mount.paths.map((path) => ({ path, inode }));
  });
  for (const { path, inode } of points.toSorted((a, b) => a.path.length - b.path.length)) {
    tree.provideFolder(dirname(path), nowMs, false);
    tree.mount(places.folder(dirname(path), call), basename(path), inode);
  }
}
