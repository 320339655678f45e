/**
 * Moves files between a served disk (a simulated disk that is mounted with FUSE) and the host
 * folder that it is mounted over. Files that the configuration has written there are imported
 * before a start, and the disk's files can be exported there at the end of a run.
 */
import {
  chmodSync,
  chownSync,
  closeSync,
  constants,
  linkSync,
  lstatSync,
  lutimesSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  type Stats,
} from 'node:fs';
import { join } from 'node:path';
import type { FileInode, FolderInode, Inode } from '../model/inodes.ts';
import { exportXattrs, importXattrs } from './host-xattrs.ts';
import type { Volume } from './volume.ts';

/** The subfolder of the host folder in which `FileStore` keeps the content of the disk's files. */
export const storeName = '.dsp-disk';

export const hasNewFiles = (folder: string): boolean =>
  readdirSync(folder).some((name) => name !== storeName);

/** Moves everything in the folder to the disk, where it is durable. */
export function importFiles(volume: Volume, folder: string): void {
  const { tree } = volume.disk;
  // The root's attributes are copied only once, because the server may change them later.
  if (volume.store.create()) Object.assign(tree.root.attributes, attributesOf(lstatSync(folder)));
  // A mere restart must not make the server's unsynced names durable.
  if (!hasNewFiles(folder)) return;
  const names = readdirSync(folder).filter((name) => name !== storeName);
  for (const name of names) importFile(volume, tree.root, name, join(folder, name));
  importXattrs(volume, folder, names);
  for (const name of names) rmSync(join(folder, name), { recursive: true });
  tree.syncNames();
  volume.commit();
}

function importFile(volume: Volume, parent: FolderInode, name: string, path: string): void {
  const { tree } = volume.disk;
  const stats = lstatSync(path);
  const existing = tree.child(parent, name);
  const mergesFolders = stats.isDirectory() && existing?.kind === 'folder';
  const inode = mergesFolders ? existing : newInode(volume, stats, path);
  if (!mergesFolders) volume.change(stats.mtimeMs, { folder: parent, name, inode });
  if (inode.kind === 'folder')
    for (const child of readdirSync(path)) importFile(volume, inode, child, join(path, child));
  // Each child has changed the time of its folder.
  Object.assign(inode.attributes, attributesOf(stats));
}

function newInode({ disk: { tree } }: Volume, stats: Stats, path: string): Inode {
  if (stats.isDirectory()) return tree.newFolder(stats.mtimeMs, stats.mode);
  const file = tree.newFile(stats.mtimeMs, stats.mode);
  if (stats.isFile()) file.content().append(readFileSync(path));
  if (stats.isSymbolicLink()) file.content().append(Buffer.from(readlinkSync(path)));
  file.content().sync();
  return file;
}

const attributesOf = ({ mode, uid, gid, mtimeMs }: Stats) => ({
  mode,
  uid,
  gid,
  accessedMs: mtimeMs,
  modifiedMs: mtimeMs,
  changedMs: mtimeMs,
});

/** Writes the disk's files into the folder. The disk cannot be used afterwards. */
export function exportFiles(volume: Volume, folder: string): void {
  const { root } = volume.disk.tree;
  exportFolder(volume, root, folder);
  exportXattrs(volume, folder);
  rmSync(volume.store.folder, { recursive: true, force: true });
}

function exportFolder(volume: Volume, folder: FolderInode, path: string): void {
  for (const [name, inode] of folder.entries) {
    const target = join(path, name);
    if (inode?.kind === 'folder') {
      mkdirSync(target);
      exportFolder(volume, inode, target);
    } else if (inode !== undefined) exportFile(volume, inode, target);
  }
  setAttributes(folder, path);
}

function exportFile({ store }: Volume, inode: FileInode, path: string): void {
  const type = inode.attributes.mode & constants.S_IFMT;
  if (type === constants.S_IFLNK)
    return symlinkSync(Buffer.from(inode.content().content()).toString(), path);
  if (type !== constants.S_IFREG) return;
  // An empty file may have no content in the store yet.
  closeSync(openSync(store.pathOf(inode.number), 'a'));
  linkSync(store.pathOf(inode.number), path);
  setAttributes(inode, path);
}

function setAttributes({ attributes }: Inode, path: string): void {
  const { uid, gid, mode, accessedMs, modifiedMs } = attributes;
  if (process.getuid?.() === 0) chownSync(path, uid, gid);
  chmodSync(path, mode & 0o7777);
  lutimesSync(path, accessedMs / 1000, modifiedMs / 1000);
}
