/**
 * `fs.open`, and the calls that take a file descriptor, except reads and writes. Each returns a
 * generator that yields while it waits for the disk (see `operation.ts`).
 */
import { millisecondsOf, optionsOf } from './arguments.ts';
import { notifyModified } from './file-events.ts';
import type { OpenFiles } from './open-files.ts';
import type { FsOperation } from './operation.ts';
import { statsOf } from './stats.ts';

export const openFileCalls = (files: OpenFiles) => ({
  open: (path: unknown, flags?: unknown, mode?: unknown) => files.open(path, flags, mode),
  close: (fd: unknown) => files.close(fd),
  fsync: (fd: unknown) => files.sync(fd),
  fdatasync: (fd: unknown) => files.sync(fd, 'fdatasync'),
  ftruncate: (fd: unknown, length?: unknown) => files.resize(fd, Number(length ?? 0)),
  *fstat(fd: unknown, options?: unknown): FsOperation<object> {
    return statsOf(yield* files.inode(fd, 'fstat'), optionsOf(options).bigint);
  },
  *futimes(fd: unknown, accessed: unknown, modified: unknown): FsOperation<void> {
    const inode = yield* files.inode(fd, 'futime');
    inode.attributes.accessedMs = millisecondsOf(accessed);
    inode.attributes.modifiedMs = millisecondsOf(modified);
    notifyModified(inode);
  },
  *fchmod(fd: unknown, mode: unknown): FsOperation<void> {
    const inode = yield* files.inode(fd, 'fchmod');
    inode.attributes.mode = (inode.attributes.mode & ~0o7777) | permissionsOf(mode);
    notifyModified(inode);
  },
  *fchown(fd: unknown): FsOperation<void> {
    // Owners are not simulated, so this only checks the descriptor.
    yield* files.inode(fd, 'fchown');
  },
});

export const permissionsOf = (mode: unknown): number =>
  typeof mode === 'string' ? Number.parseInt(mode, 8) : Number(mode);
