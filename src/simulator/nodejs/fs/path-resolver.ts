/** Resolves paths in the file tree of a simulated host. */
import { join, resolve, sep } from 'node:path';
import type { FileTree } from '../../../runtimes/disks/model/file-tree.ts';
import type { FolderInode, Inode } from '../../../runtimes/disks/model/inodes.ts';
import { type ErrnoCode, fileError } from '../system-error.ts';

/** A resolved path: a name in an existing folder, and its inode if the entry exists. */
export interface PathEntry {
  readonly folder: FolderInode;
  readonly name: string;
  readonly inode: Inode | undefined;
  /** Its absolute path without the symbolic links of the real host. */
  readonly realPath: string;
}

export interface ExistingPathEntry extends PathEntry {
  readonly inode: Inode;
}

/** A system call and its paths as the program wrote them, for error messages. */
export interface SyscallInfo {
  readonly syscall: string;
  readonly path?: string;
  readonly dest?: string;
}

export const syscallError = (
  code: ErrnoCode,
  { syscall, path, dest }: SyscallInfo,
): NodeJS.ErrnoException => fileError(code, syscall, path, dest);

export interface PathResolver {
  /** Throws if the path's folder does not exist. */
  find(path: string, call: SyscallInfo): PathEntry;
  /** Undefined if it fails with one of these codes. */
  existingOr(
    codes: readonly ErrnoCode[],
    path: string,
    call: SyscallInfo,
  ): ExistingPathEntry | undefined;
  /** Throws if nothing is there. */
  existing(path: string, call: SyscallInfo): ExistingPathEntry;
  folder(path: string, call: SyscallInfo): FolderInode;
  absolute(path: string): string;
}

export function pathResolverFor(tree: FileTree, cwd: () => string): PathResolver {
  const absolute = (path: string): string => resolve(cwd(), path);
  const find = (path: string, call: SyscallInfo): PathEntry => {
    if (path === '') throw syscallError('ENOENT', call);
    const names = absolute(path).split(sep).filter(Boolean);
    let entry: PathEntry = { folder: tree.root, name: '', inode: tree.root, realPath: '/' };
    for (const name of names) {
      if (entry.inode === undefined) throw syscallError('ENOENT', call);
      if (entry.inode.kind === 'file') throw syscallError('ENOTDIR', call);
      const inode = tree.child(entry.inode, name);
      const realPath = inode?.real ?? join(entry.realPath, name);
      entry = { folder: entry.inode, name, inode, realPath };
    }
    if (path.endsWith(sep) && entry.inode?.kind === 'file') throw syscallError('ENOTDIR', call);
    return entry;
  };
  const existing = (path: string, call: SyscallInfo): ExistingPathEntry => {
    const { inode, ...entry } = find(path, call);
    if (inode === undefined) throw syscallError('ENOENT', call);
    return { ...entry, inode };
  };
  const existingOr: PathResolver['existingOr'] = (codes, path, call) => {
    try {
      return existing(path, call);
    } catch (error) {
      if (codes.includes((error as { readonly code: ErrnoCode }).code)) return undefined;
      throw error;
    }
  };
  return {
    absolute,
    existingOr,
    find,
    existing,
    folder(path, call) {
      const { inode } = existing(path, call);
      if (inode.kind === 'file') throw syscallError('ENOTDIR', call);
      return inode;
    },
  };
}
