/**
 * The calls of `node:fs` that list folders, and read or change the attributes of a path. Each is a
 * generator (see `operation.ts`) that parses its arguments, yields to wait for the disk, and then
 * acts. `call` describes the system call for error messages.
 */
import type { Dirent } from 'node:fs';
import { join, relative } from 'node:path';
import type { Attributes, FolderInode } from '../../../runtimes/disks/model/inodes.ts';
import { millisecondsOf, optionsOf, pathArgument } from './arguments.ts';
import { notifyModified } from './file-events.ts';
import { FolderReader } from './folder-reader.ts';
import { permissionsOf } from './open-file-calls.ts';
import { pageCacheWork, type FsOperation } from './operation.ts';
import { syscallError } from './path-resolver.ts';
import { direntOf, statsOf } from './stats.ts';
import type { Storage } from './storage.ts';

export const lookUpCalls = (storage: Storage) => ({
  stat: (path: unknown, options?: unknown) => stat(storage, 'stat', path, options),
  lstat: (path: unknown, options?: unknown) => stat(storage, 'lstat', path, options),
  *access(path: unknown): FsOperation<void> {
    const call = { syscall: 'access', path: pathArgument(path) };
    yield pageCacheWork;
    storage.paths.existing(call.path, call);
  },
  *readdir(path: unknown, options?: unknown): FsOperation<readonly unknown[]> {
    const { withFileTypes, recursive, encoding } = optionsOf(options);
    const call = { syscall: 'scandir', path: pathArgument(path) };
    yield pageCacheWork;
    const folder = storage.paths.folder(call.path, call);
    const found = [...entriesOf(storage, folder, call.path, recursive === true)];
    if (withFileTypes === true) return found;
    const names = found.map(({ parentPath, name }) => relative(call.path, join(parentPath, name)));
    return encoding === 'buffer' ? names.map((name) => Buffer.from(name)) : names;
  },
  *opendir(path: unknown, options?: unknown): FsOperation<FolderReader> {
    const call = { syscall: 'opendir', path: pathArgument(path) };
    yield pageCacheWork;
    const folder = storage.paths.folder(call.path, call);
    const isRecursive = optionsOf(options).recursive === true;
    return new FolderReader(call.path, [...entriesOf(storage, folder, call.path, isRecursive)]);
  },
  *realpath(path: unknown): FsOperation<string> {
    const call = { syscall: 'realpath', path: pathArgument(path) };
    yield pageCacheWork;
    return storage.paths.existing(call.path, call).realPath;
  },
  *readlink(path: unknown): FsOperation<never> {
    const call = { syscall: 'readlink', path: pathArgument(path) };
    yield pageCacheWork;
    // The simulated tree has no symbolic links, so an existing path is never one.
    storage.paths.existing(call.path, call);
    throw syscallError('EINVAL', call);
  },
  utimes: (path: unknown, accessed: unknown, modified: unknown) =>
    changeAttributes(storage, 'utime', path, (attributes) => {
      attributes.accessedMs = millisecondsOf(accessed);
      attributes.modifiedMs = millisecondsOf(modified);
    }),
  chmod: (path: unknown, mode: unknown) =>
    changeAttributes(storage, 'chmod', path, (attributes) => {
      attributes.mode = (attributes.mode & ~0o7777) | permissionsOf(mode);
    }),
  // Owners are not simulated. These only check that the path exists, and notify watchers.
  chown: (path: unknown) => changeAttributes(storage, 'chown', path, () => {}),
  lchown: (path: unknown) => changeAttributes(storage, 'lchown', path, () => {}),
});

function* stat(
  { paths }: Storage,
  syscall: string,
  path: unknown,
  options: unknown,
): FsOperation<object | undefined> {
  const { bigint, throwIfNoEntry } = optionsOf(options);
  const call = { syscall, path: pathArgument(path) };
  yield pageCacheWork;
  const toleratedCodes = throwIfNoEntry === false ? (['ENOENT', 'ENOTDIR'] as const) : [];
  const entry = paths.existingOr(toleratedCodes, call.path, call);
  return entry && statsOf(entry.inode, bigint);
}

function* changeAttributes(
  { paths }: Storage,
  syscall: string,
  path: unknown,
  change: (attributes: Attributes) => void,
): FsOperation<void> {
  const call = { syscall, path: pathArgument(path) };
  yield pageCacheWork;
  const entry = paths.existing(call.path, call);
  change(entry.inode.attributes);
  notifyModified(entry.inode, entry);
}

/** The entries of a folder, and then those of the folders in it if `isRecursive`. */
function* entriesOf(
  { disk: { tree } }: Storage,
  top: FolderInode,
  path: string,
  isRecursive: boolean,
): Generator<Dirent> {
  // A breadth-first queue, which grows during the loop.
  const folders = [{ folder: top, path }];
  for (const each of folders)
    for (const name of tree.names(each.folder)) {
      const inode = tree.child(each.folder, name)!;
      yield direntOf(name, each.path, inode);
      if (isRecursive && inode.kind === 'folder')
        folders.push({ folder: inode, path: join(each.path, name) });
    }
}
