/** The calls of `node:fs` that make, rename and remove names. */
import type { FolderInode, Inode } from '../../../runtimes/disks/model/inodes.ts';
import { modeOf, optionsOf, pathOf } from './arguments.ts';
import { notifyEntry, notifyMoved } from './file-events.ts';
import { cached, type Operation } from './operation.ts';
import { type Call, failed, type Place } from './places.ts';
import { type Storage, touch } from './storage.ts';

type Name = Pick<Place, 'folder' | 'name'>;
type PathCall = Call & { readonly path: string };

export const nameCalls = (storage: Storage, random: () => string) => ({
  *mkdir(path: unknown, given?: unknown): Operation<string | undefined> {
    const options = typeof given === 'object' ? optionsOf(given) : { mode: given as number };
    const call = { syscall: 'mkdir', path: pathOf(path) };
    const mode = modeOf(options.mode, 0o777);
    yield cached;
    if (options.recursive === true) return makeFolders(storage, call, mode);
    makeFolder(storage, call, mode);
    return undefined;
  },
  *mkdtemp(prefix: unknown): Operation<string> {
    const path = `${pathOf(prefix)}${random()}`;
    yield cached;
    makeFolder(storage, { syscall: 'mkdtemp', path }, 0o700);
    return path;
  },
  *rename(from: unknown, to: unknown): Operation<void> {
    const call = { syscall: 'rename', path: pathOf(from), dest: pathOf(to) };
    yield cached;
    rename(storage, call);
  },
  *link(from: unknown, to: unknown): Operation<void> {
    const call = { syscall: 'link', path: pathOf(from), dest: pathOf(to) };
    yield cached;
    const { inode } = storage.places.existing(call.path, call);
    const target = storage.places.find(call.dest, call);
    if (target.inode !== undefined) throw failed('EEXIST', call);
    if (inode.kind === 'folder') throw failed('EPERM', call);
    put(storage, target, inode);
  },
  *unlink(path: unknown): Operation<void> {
    const call = { syscall: 'unlink', path: pathOf(path) };
    yield cached;
    const place = storage.places.existing(call.path, call);
    if (place.inode.kind === 'folder') throw failed('EISDIR', call);
    put(storage, place, undefined);
  },
  *rmdir(path: unknown): Operation<void> {
    const call = { syscall: 'rmdir', path: pathOf(path) };
    yield cached;
    const place = storage.places.existing(call.path, call);
    if (place.inode.kind === 'file') throw failed('ENOTDIR', call);
    requireEmpty(storage, place.inode, call);
    put(storage, place, undefined);
  },
  *rm(path: unknown, given?: unknown): Operation<void> {
    const { recursive, force } = optionsOf(given);
    const call = { syscall: 'lstat', path: pathOf(path) };
    yield cached;
    const place = storage.places.existingOr(force === true ? ['ENOENT'] : [], call.path, call);
    if (place === undefined) return;
    if (place.inode.kind === 'folder' && recursive !== true) throw folderError(call.path);
    yield* removeAll(storage, place);
  },
});

/** Changes one name; undefined removes it. */
function put({ disk, nowMs }: Storage, { folder, name }: Name, inode: Inode | undefined): void {
  const unlinked = folder.entries.get(name);
  disk.tree.change({ folder, name, inode });
  notifyEntry({ folder, name }, unlinked);
  touch(folder, nowMs());
}

function makeFolder(storage: Storage, call: PathCall, mode: number): void {
  const place = storage.places.find(call.path, call);
  if (place.inode !== undefined) throw failed('EEXIST', call);
  put(storage, place, storage.disk.tree.newFolder(storage.nowMs(), mode));
}

/** Returns the first folder that did not exist. */
function makeFolders(storage: Storage, call: PathCall, mode: number): string | undefined {
  const { places } = storage;
  const names = places.absolute(call.path).split('/').filter(Boolean);
  let first: string | undefined;
  for (let depth = 1; depth <= names.length; depth++) {
    const path = `/${names.slice(0, depth).join('/')}`;
    const place = places.find(path, call);
    if (place.inode?.kind === 'file')
      throw failed(depth === names.length ? 'EEXIST' : 'ENOTDIR', call);
    if (place.inode !== undefined) continue;
    put(storage, place, storage.disk.tree.newFolder(storage.nowMs(), mode));
    first ??= path;
  }
  return first;
}

function rename(storage: Storage, call: Required<Call>): void {
  const { disk, places, nowMs } = storage;
  const from = places.find(call.path, call);
  const to = places.find(call.dest, call);
  if (from.inode === undefined) throw failed('ENOENT', call);
  if (from.inode === to.inode) return;
  if (from.inode.kind === 'folder') {
    if (`${places.absolute(call.dest)}/`.startsWith(`${places.absolute(call.path)}/`))
      throw failed('EINVAL', call);
    if (to.inode?.kind === 'file') throw failed('ENOTDIR', call);
    if (to.inode !== undefined) requireEmpty(storage, to.inode, call);
  } else if (to.inode?.kind === 'folder') throw failed('EISDIR', call);
  disk.tree.change(
    { folder: from.folder, name: from.name, inode: undefined },
    { folder: to.folder, name: to.name, inode: from.inode },
  );
  if (from.inode.kind === 'file' && from.inode.isLoaded) from.inode.content().renamed();
  for (const { folder } of [from, to]) touch(folder, nowMs());
  notifyMoved(from.inode, from, to);
}

function requireEmpty({ disk }: Storage, folder: FolderInode, call: Call): void {
  if (disk.tree.names(folder).length > 0) throw failed('ENOTEMPTY', call);
}

/** A crash in between leaves a part of the folder. */
function* removeAll(storage: Storage, place: Name): Operation<void> {
  const { tree } = storage.disk;
  const inode = tree.child(place.folder, place.name);
  if (inode?.kind === 'folder')
    for (const name of tree.names(inode)) yield* removeAll(storage, { folder: inode, name });
  yield cached;
  put(storage, place, undefined);
}

/** Node.js checks this itself, and gives the error fields of its own. */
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
