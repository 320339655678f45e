/**
 * Adds mounts, such as the volumes of a Compose service, to the file tree of a simulated node.
 *
 * A mount's `content` is the node's data folder (`disk`), a new folder (`empty`), or a writable
 * copy of the real path `source` (`copy`). Writes never reach the real files.
 */
import { basename, dirname } from 'node:path';
import { isWithin } from '../../../core/host/paths.ts';
import type { HostMount } from '../../../core/seams/role.ts';
import { detachedJournal } from '../../../runtimes/disks/model/detached-file.ts';
import { FileTree } from '../../../runtimes/disks/model/file-tree.ts';
import type { Inode } from '../../../runtimes/disks/model/inodes.ts';
import { pathResolverFor } from './path-resolver.ts';

/**
 * The trees that already have their mounts. A tree outlives the restarts of its node, and is
 * replaced when the disk is emptied.
 */
const mounted = new WeakSet<FileTree>();

/** The system call that errors of path lookups name. */
const call = { syscall: 'mount' };

/** How many inode numbers one range has. */
const inodesPerRange = 2 ** 32;

/** Returns the file or folder of a mount for a node's tree, or undefined if it is not shared. */
export type SharedFiles = (mount: HostMount, tree: FileTree, nowMs: number) => Inode | undefined;

/**
 * Creates the storage for the mounts that several nodes share in one run. `byNode` lists the mounts
 * of each node.
 */
export function sharedFiles(byNode: readonly (readonly HostMount[])[]): SharedFiles {
  const sharedTree = new FileTree(detachedJournal());
  sharedTree.root.isShared = true;
  sharedTree.numberFrom(inodesPerRange);
  const places = pathResolverFor(sharedTree, () => '/');
  // Each tree gets its own range of inode numbers, so that shared and private files never clash.
  let lastRange = 1;
  return ({ content, source, isShared }, tree, nowMs) => {
    // Mounts overlap if one source contains the other, as `.` of one service contains `./uploads`
    // of another. A mount is shared only if at least two nodes have one that overlaps with it.
    const overlaps = (other: HostMount): boolean =>
      other.isShared && (isWithin(source, other.source) || isWithin(other.source, source));
    if (!isShared || byNode.filter((mounts) => mounts.some(overlaps)).length < 2) return undefined;
    lastRange += 1;
    tree.numberFrom(lastRange * inodesPerRange);
    const path = content === 'copy' ? source : `/dsp-volumes/${encodeURIComponent(source)}`;
    if (content !== 'copy') sharedTree.provideFolder(path, nowMs, false);
    return places.existingOr(['ENOENT'], path, call)?.inode;
  };
}

/** Adds the mounts to a tree, unless it has them already. A missing source is skipped. */
export function mountAll(
  tree: FileTree,
  mounts: readonly HostMount[],
  dataFolder: string,
  nowMs: number,
  shared?: SharedFiles,
): void {
  if (mounted.has(tree)) return;
  mounted.add(tree);
  const places = pathResolverFor(tree, () => '/');
  const inodeOf = ({ content, source }: HostMount): Inode | undefined =>
    content === 'empty'
      ? tree.newFolder(nowMs, 0o755)
      : places.existingOr(['ENOENT'], content === 'disk' ? dataFolder : source, call)?.inode;
  const points = mounts.flatMap((mount) => {
    const inode = shared?.(mount, tree, nowMs) ?? inodeOf(mount);
    return inode === undefined ? [] : mount.paths.map((path) => ({ path, inode }));
  });
  // Shorter paths come first, so that a nested mount lands inside the outer one.
  for (const { path, inode } of points.toSorted((a, b) => a.path.length - b.path.length)) {
    tree.provideFolder(dirname(path), nowMs, false);
    tree.mount(places.folder(dirname(path), call), basename(path), inode);
  }
}
