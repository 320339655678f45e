/**
 * The calls of `node:fs` that create, rename and remove folder entries. Each is a generator (see
 * `operation.ts`) that parses its arguments, yields to wait for the disk, and then acts. `call`
 * describes the system call for error messages.
 */
import type { FolderInode, Inode } from '../../../runtimes/disks/model/inodes.ts';
import { modeOf, optionsOf, pathArgument } from './arguments.ts';
import { notifyEntry, notifyMoved } from './file-events.ts';
import { pageCacheWork, type FsOperation } from './operation.ts';
import { type SyscallInfo, syscallError, type PathEntry } from './path-resolver.ts';
import { type Storage, touch } from './storage.ts';

type Name = Pick<PathEntry, 'folder' | 'name'>;
type PathCall = SyscallInfo & { readonly path: string };

export const nameCalls = (storage: Storage, randomSuffix: () => string) => ({
  *mkdir(path: unknown, optionsOrMode?: unknown): FsOperation<string | undefined> {
    const options =
      typeof optionsOrMode === 'object'
        ? optionsOf(optionsOrMode)
        : { mode: optionsOrMode as number };
    const call = { syscall: 'mkdir', path: pathArgument(path) };
    const mode = modeOf(options.mode, 0o777);
    yield pageCacheWork;
    if (options.recursive === true) return makeFolders(storage, call, mode);
    makeFolder(storage, call, mode);
    return undefined;
  },
  *mkdtemp(prefix: unknown): FsOperation<string> {
    const path = `${pathArgument(prefix)}${randomSuffix()}`;
    yield pageCacheWork;
    makeFolder(storage, { syscall: 'mkdtemp', path }, 0o700);
    return path;
  },
  *rename(from: unknown, to: unknown): FsOperation<void> {
    const call = { syscall: 'rename', path: pathArgument(from), dest: pathArgument(to) };
    yield pageCacheWork;
    rename(storage, call);
  },
  *link(from: unknown, to: unknown): FsOperation<void> {
    const call = { syscall: 'link', path: pathArgument(from), dest: pathArgument(to) };
    yield pageCacheWork;
    const { inode } = storage.paths.existing(call.path, call);
    const target = storage.paths.find(call.dest, call);
    if (target.inode !== undefined) throw syscallError('EEXIST', call);
    if (inode.kind === 'folder') throw syscallError('EPERM', call);
    setEntry(storage, target, inode);
  },
  *unlink(path: unknown): FsOperation<void> {
    const call = { syscall: 'unlink', path: pathArgument(path) };
    yield pageCacheWork;
    const entry = storage.paths.existing(call.path, call);
    if (entry.inode.kind === 'folder') throw syscallError('EISDIR', call);
    setEntry(storage, entry, undefined);
  },
  *rmdir(path: unknown): FsOperation<void> {
    const call = { syscall: 'rmdir', path: pathArgument(path) };
    yield pageCacheWork;
    const entry = storage.paths.existing(call.path, call);
    if (entry.inode.kind === 'file') throw syscallError('ENOTDIR', call);
    requireEmpty(storage, entry.inode, call);
    setEntry(storage, entry, undefined);
  },
  *rm(path: unknown, options?: unknown): FsOperation<void> {
    const { recursive, force } = optionsOf(options);
    const call = { syscall: 'lstat', path: pathArgument(path) };
    yield pageCacheWork;
    const entry = storage.paths.existingOr(force === true ? ['ENOENT'] : [], call.path, call);
    if (entry === undefined) return;
    if (entry.inode.kind === 'folder' && recursive !== true) throw folderError(call.path);
    yield* removeAll(storage, entry);
  },
});

/** Points a folder entry at an inode, or removes the entry if `inode` is undefined. */
function setEntry(
  { disk, nowMs }: Storage,
  { folder, name }: Name,
  inode: Inode | undefined,
): void {
  const unlinked = folder.entries.get(name);
  disk.tree.change({ folder, name, inode });
  notifyEntry({ folder, name }, unlinked);
  touch(folder, nowMs());
}

function makeFolder(storage: Storage, call: PathCall, mode: number): void {
  const entry = storage.paths.find(call.path, call);
  if (entry.inode !== undefined) throw syscallError('EEXIST', call);
  setEntry(storage, entry, storage.disk.tree.newFolder(storage.nowMs(), mode));
}

/** Creates a folder and its missing parents. Returns the first folder that it created. */
function makeFolders(storage: Storage, call: PathCall, mode: number): string | undefined {
  const { paths } = storage;
  const names = paths.absolute(call.path).split('/').filter(Boolean);
  let first: string | undefined;
  for (let depth = 1; depth <= names.length; depth++) {
    const path = `/${names.slice(0, depth).join('/')}`;
    const entry = paths.find(path, call);
    if (entry.inode?.kind === 'file')
      throw syscallError(depth === names.length ? 'EEXIST' : 'ENOTDIR', call);
    if (entry.inode !== undefined) continue;
    setEntry(storage, entry, storage.disk.tree.newFolder(storage.nowMs(), mode));
    first ??= path;
  }
  return first;
}

function rename(storage: Storage, call: Required<SyscallInfo>): void {
  const { disk, paths, nowMs } = storage;
  const from = paths.find(call.path, call);
  const to = paths.find(call.dest, call);
  if (from.inode === undefined) throw syscallError('ENOENT', call);
  if (from.inode === to.inode) return;
  if (from.inode.kind === 'folder') {
    // A folder cannot be moved into itself.
    if (`${paths.absolute(call.dest)}/`.startsWith(`${paths.absolute(call.path)}/`))
      throw syscallError('EINVAL', call);
    if (to.inode?.kind === 'file') throw syscallError('ENOTDIR', call);
    if (to.inode !== undefined) requireEmpty(storage, to.inode, call);
  } else if (to.inode?.kind === 'folder') throw syscallError('EISDIR', call);
  // Both entries change in one call, because a rename is atomic.
  disk.tree.change(
    { folder: from.folder, name: from.name, inode: undefined },
    { folder: to.folder, name: to.name, inode: from.inode },
  );
  if (from.inode.kind === 'file' && from.inode.isLoaded) from.inode.content().renamed();
  for (const { folder } of [from, to]) touch(folder, nowMs());
  notifyMoved(from.inode, from, to);
}

function requireEmpty({ disk }: Storage, folder: FolderInode, call: SyscallInfo): void {
  if (disk.tree.names(folder).length > 0) throw syscallError('ENOTEMPTY', call);
}

/** Removes one entry per step, so a crash can leave a folder partly removed. */
function* removeAll(storage: Storage, entry: Name): FsOperation<void> {
  const { tree } = storage.disk;
  const inode = tree.child(entry.folder, entry.name);
  if (inode?.kind === 'folder')
    for (const name of tree.names(inode)) yield* removeAll(storage, { folder: inode, name });
  yield pageCacheWork;
  setEntry(storage, entry, undefined);
}

/** The error of `rm` for a folder. It comes from Node.js, not the kernel, so its fields differ. */
function folderError(path: string): Error {
  const info = { code: 'EISDIR', message: 'is a directory', path, syscall: 'rm', errno: 21 };
  const message = `Path is a directory: rm returned EISDIR (is a directory) ${path}`;
  return Object.assign(new Error(message), {
    name: 'SystemError',
    code: 'ERR_FS_EISDIR',
    info,
    errno: info.errno,
    syscall: info.syscall,
    path,
  });
}
