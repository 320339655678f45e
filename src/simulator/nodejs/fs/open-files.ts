/**
 * The file descriptor table of a simulated program, and the operations on open files. Each
 * operation is a generator that yields the disk work to wait for (see `operation.ts`), and then
 * acts. `call` describes the system call for error messages.
 */
import { constants } from 'node:fs';
import type { SimulatedFile } from '../../../runtimes/disks/model/file.ts';
import type { FileInode, Inode } from '../../../runtimes/disks/model/inodes.ts';
import { flagsOf, invalidType, modeOf, pathArgument } from './arguments.ts';
import type { Device } from './devices.ts';
import { notifyEntry, rememberEntry } from './file-events.ts';
import { pageCacheWork, type FsOperation } from './operation.ts';
import { type SyscallInfo, syscallError } from './path-resolver.ts';
import { withDiskErrors, type Storage, touch } from './storage.ts';

interface OpenFile {
  readonly inode: Inode;
  /** Set for a character device such as `/dev/null`. `inode` is then a dummy outside the tree. */
  readonly device: Device | undefined;
  /** How it was opened, as bits of `fs.constants`. */
  readonly flags: number;
  position: number;
}

/** Descriptors 0 to 2 are the standard streams. */
const firstDescriptor = 3;

export class OpenFiles {
  readonly #storage: Storage;
  readonly #files = new Map<number, OpenFile>();

  constructor(storage: Storage) {
    this.#storage = storage;
  }

  *open(path: unknown, flagsArgument?: unknown, mode?: unknown): FsOperation<number> {
    const call = { syscall: 'open', path: pathArgument(path) };
    const flags = flagsOf(flagsArgument);
    yield pageCacheWork;
    const { devices, paths, disk, nowMs } = this.#storage;
    const device = devices.get(paths.absolute(call.path));
    const inode = device
      ? disk.tree.newFile(nowMs(), constants.S_IFCHR | 0o666)
      : inodeFor(this.#storage, call, flags, modeOf(mode, 0o666));
    if (inode.kind === 'folder' && isWritable(flags)) throw syscallError('EISDIR', call);
    if (inode.kind === 'file' && (flags & constants.O_TRUNC) !== 0 && inode.size > 0)
      this.#resize(inode, 0, call);
    let fd = firstDescriptor;
    while (this.#files.has(fd)) fd += 1;
    this.#files.set(fd, { inode, device, flags, position: 0 });
    return fd;
  }

  *close(fd: unknown): FsOperation<void> {
    validateDescriptor(fd);
    yield pageCacheWork;
    this.#fileOf(fd, 'close');
    this.#files.delete(fd as number);
  }

  /** Reads from `position`, or else from where the last read ended. */
  *read(fd: unknown, bytes: Buffer, position?: number): FsOperation<number> {
    const call = { syscall: 'read' };
    yield this.#workOn(fd);
    const file = this.#fileOf(fd, 'read');
    const { inode, flags } = file;
    if (inode.kind === 'folder') throw syscallError('EISDIR', call);
    if ((flags & accessMode) === constants.O_WRONLY) throw syscallError('EBADF', call);
    if (file.device?.read !== undefined) {
      file.device.read(bytes);
      return bytes.length;
    }
    const found = inode.content().slice(position ?? file.position, bytes.length);
    bytes.set(found);
    if (position === undefined) file.position += found.length;
    return found.length;
  }

  *write(fd: unknown, bytes: Buffer, position?: number): FsOperation<number> {
    const call = { syscall: 'write' };
    yield this.#workOn(fd);
    if (fd === 1 || fd === 2) {
      this.#storage.print(fd, bytes.toString());
      return bytes.length;
    }
    const file = this.#fileOf(fd, 'write');
    const { inode, flags } = file;
    if (inode.kind === 'folder' || !isWritable(flags)) throw syscallError('EBADF', call);
    if (file.device !== undefined) {
      file.device.write?.(bytes);
      return bytes.length;
    }
    const content = inode.content();
    const isAppending = (flags & constants.O_APPEND) !== 0;
    const start = isAppending ? content.size : (position ?? file.position);
    withDiskErrors(call, () => this.#storage.disk.write(content, start, bytes));
    touch(inode, this.#storage.nowMs());
    if (position === undefined) file.position = start + bytes.length;
    if ((flags & constants.O_SYNC) !== 0) yield* this.sync(fd, 'write');
    return bytes.length;
  }

  *sync(fd: unknown, syscall = 'fsync'): FsOperation<void> {
    const { disk } = this.#storage;
    // `beginSync` returns how long the sync takes.
    yield { ...this.#workOn(fd), ms: disk.beginSync() };
    const { inode, device } = this.#fileOf(fd, syscall);
    if (device !== undefined) throw syscallError('EINVAL', { syscall });
    withDiskErrors({ syscall }, () =>
      inode.kind === 'file' ? disk.sync(inode.content()) : disk.syncNames(inode),
    );
    // The name may still be lost, but then the loss is reported as one that only POSIX allows.
    if (syscall === 'fsync') disk.tree.journal.commitIfNamed(inode);
  }

  *resize(fd: unknown, length: number): FsOperation<void> {
    const call = { syscall: 'ftruncate' };
    yield this.#workOn(fd);
    const { inode, flags } = this.#fileOf(fd, 'ftruncate');
    if (inode.kind === 'folder' || !isWritable(flags)) throw syscallError('EINVAL', call);
    this.#resize(inode, Math.max(0, length), call);
  }

  *inode(fd: unknown, syscall: string): FsOperation<Inode> {
    validateDescriptor(fd);
    yield pageCacheWork;
    return this.#fileOf(fd, syscall).inode;
  }

  /** The number of bytes from the current position to the end. */
  remaining(fd: unknown): number {
    const { inode, device, position } = this.#fileOf(fd, 'read');
    // `readFile` of an endless device such as `/dev/zero` would exhaust the memory of Node.js.
    if (device?.read !== undefined) throw syscallError('ENOMEM', { syscall: 'read' });
    if (inode.kind === 'folder') throw syscallError('EISDIR', { syscall: 'read' });
    return Math.max(0, inode.size - position);
  }

  #fileOf(fd: unknown, syscall: string): OpenFile {
    const file = this.#files.get(fd as number);
    if (file === undefined) throw syscallError('EBADF', { syscall });
    return file;
  }

  #resize(inode: FileInode, length: number, call: SyscallInfo): void {
    withDiskErrors(call, () => this.#storage.disk.resize(inode.content(), length));
    touch(inode, this.#storage.nowMs());
  }

  /** The disk work of one step on this descriptor. Steps on the same file run in sequence. */
  #workOn(fd: unknown): { readonly ms: number; readonly file: SimulatedFile | undefined } {
    const inode = this.#files.get(validateDescriptor(fd))?.inode;
    return { ...pageCacheWork, file: inode?.kind === 'file' ? inode.content() : undefined };
  }
}

const accessMode = constants.O_RDONLY | constants.O_WRONLY | constants.O_RDWR;
const isWritable = (flags: number): boolean => (flags & accessMode) !== constants.O_RDONLY;

function validateDescriptor(fd: unknown): number {
  if (typeof fd === 'number') return fd;
  throw invalidType('fd', 'of type number', fd);
}

/** The file to open, created if the flags allow it. */
function inodeFor(
  storage: Storage,
  call: SyscallInfo & { readonly path: string },
  flags: number,
  mode: number,
): Inode {
  const { folder, name, inode } = storage.paths.find(call.path, call);
  const creates = (flags & constants.O_CREAT) !== 0;
  if (inode !== undefined) {
    if (creates && (flags & constants.O_EXCL) !== 0) throw syscallError('EEXIST', call);
    rememberEntry(inode, { folder, name });
    return inode;
  }
  if (!creates) throw syscallError('ENOENT', call);
  const { tree } = storage.disk;
  const nowMs = storage.nowMs();
  const created = tree.newFile(nowMs, mode);
  tree.change({ folder, name, inode: created });
  touch(folder, nowMs);
  rememberEntry(created, { folder, name });
  notifyEntry({ folder, name });
  return created;
}
