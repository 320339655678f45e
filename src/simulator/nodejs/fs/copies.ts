/**
 * `fs.cp`: copies a file, or a folder with everything in it. The copy is a generator, and each
 * `yield` waits for a step of the simulated disk (see `operation.ts`).
 */
import { join } from 'node:path';
import { pathArgument } from './arguments.ts';
import { pageCacheWork, type FsOperation } from './operation.ts';
import type { Storage } from './storage.ts';

interface CopyOptions {
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly errorOnExist?: boolean;
  readonly filter?: (from: string, to: string) => boolean;
}

/** The other `fs` calls from which a copy is built. */
interface Steps {
  readonly mkdir: (path: string, options: object) => FsOperation<unknown>;
  readonly copyFile: (from: string, to: string) => FsOperation<void>;
}

export const copyCalls = (storage: Storage, steps: Steps) => ({
  cp: (from: unknown, to: unknown, options?: CopyOptions): FsOperation<void> =>
    copy(storage, steps, pathArgument(from), pathArgument(to), options ?? {}),
});

function* copy(
  storage: Storage,
  steps: Steps,
  from: string,
  to: string,
  options: CopyOptions,
): FsOperation<void> {
  const { recursive = false, force = true, errorOnExist = false, filter } = options;
  const { paths, disk } = storage;
  if (filter?.(from, to) === false) return;
  yield pageCacheWork;
  const { inode } = paths.existing(from, { syscall: 'lstat', path: from });
  if (inode.kind === 'folder') {
    if (!recursive) throw copyError('EISDIR', `${from} is a directory (not copied)`);
    yield* steps.mkdir(to, { recursive: true });
    for (const name of disk.tree.names(inode))
      yield* copy(storage, steps, join(from, name), join(to, name), options);
    return;
  }
  yield* steps.mkdir(join(to, '..'), { recursive: true });
  const isNew = paths.find(to, { syscall: 'lstat', path: to }).inode === undefined;
  if (isNew || force) yield* steps.copyFile(from, to);
  else if (errorOnExist) throw copyError('CP_EEXIST', `${to} already exists`);
}

const copyError = (code: string, message: string): Error =>
  Object.assign(new Error(message), { code: `ERR_FS_${code}` });
