/**
 * The calls of `node:fs` that open a file, use it and close it. As on a real host, a node can be
 * killed between these steps, and leave an empty file. Each call is a generator that yields while
 * it waits for the disk (see `operation.ts`).
 */
import { constants } from 'node:fs';
import { bytesOf, optionsOf, pathArgument, textOrBytes } from './arguments.ts';
import { notifyEntry, rememberEntry } from './file-events.ts';
import type { OpenFiles } from './open-files.ts';
import { pageCacheWork, type FsOperation } from './operation.ts';
import { syscallError } from './path-resolver.ts';
import { withDiskErrors, type Storage, touch } from './storage.ts';

/** Throws if the signal is aborted. */
type CheckSignal = (signal: AbortSignal | undefined) => void;

/** Without `check`, the option `signal` is ignored, as in the synchronous calls of Node.js. */
export const wholeFileCalls = (storage: Storage, files: OpenFiles, check?: CheckSignal) => ({
  readFile(file: unknown, encodingOrOptions?: unknown): FsOperation<string | Buffer> {
    const options = optionsOf(encodingOrOptions);
    return withFile(
      files,
      file,
      { flag: options.flag, signal: options.signal, check },
      function* (fd) {
        const bytes = Buffer.alloc(files.remaining(fd));
        const length = yield* files.read(fd, bytes);
        check?.(options.signal);
        return textOrBytes(bytes.subarray(0, length), options);
      },
    );
  },
  writeFile: (file: unknown, data: unknown, options?: unknown) =>
    write(files, file, data, options, { flag: 'w', check }),
  appendFile: (file: unknown, data: unknown, options?: unknown) =>
    write(files, file, data, options, { flag: 'a', check }),
  truncate: (file: unknown, length?: unknown) =>
    withFile(files, file, { flag: 'r+' }, (fd) => files.resize(fd, Number(length ?? 0))),
  *copyFile(from: unknown, to: unknown, mode: unknown = 0): FsOperation<void> {
    const call = { syscall: 'copyfile', path: pathArgument(from), dest: pathArgument(to) };
    yield pageCacheWork;
    copy(storage, call, (Number(mode) & constants.COPYFILE_EXCL) !== 0);
  },
});

interface FileOptions {
  readonly flag: unknown;
  readonly mode?: unknown;
  readonly signal?: AbortSignal | undefined;
  readonly check?: CheckSignal | undefined;
}

/** Uses the file at a path, or one that the program has already opened. */
function* withFile<T>(
  files: OpenFiles,
  file: unknown,
  { flag, mode, signal, check }: FileOptions,
  use: (fd: unknown) => FsOperation<T>,
): FsOperation<T> {
  if (check !== undefined && signal?.aborted === true) {
    // An error before the first step would be thrown instead of passed to the callback.
    yield pageCacheWork;
    check(signal);
  }
  if (typeof file === 'number') return yield* use(file);
  const fd = yield* files.open(file, flag, mode);
  try {
    check?.(signal);
    return yield* use(fd);
  } finally {
    yield* files.close(fd);
  }
}

function* write(
  files: OpenFiles,
  file: unknown,
  data: unknown,
  options: unknown,
  { flag: defaultFlag, check }: FileOptions,
): FsOperation<void> {
  const { flag = defaultFlag, mode, encoding, flush, signal } = optionsOf(options);
  const bytes = bytesOf(data, encoding);
  const isOneCall = typeof file !== 'number' && flush !== true && bytes.length <= oneCallBytesMax;
  // Only a signal that was already aborted keeps such a call from starting.
  const checkOnOpen = isOneCall && signal?.aborted !== true ? undefined : check;
  yield* withFile(files, file, { flag, mode, signal, check: checkOnOpen }, function* (fd) {
    if (bytes.length > 0) yield* files.write(fd, bytes);
    if (flush === true) yield* files.sync(fd);
  });
  if (isOneCall) check?.(signal);
}

/** Up to this size, Node.js opens, writes and closes a file in one call that cannot be aborted. */
const oneCallBytesMax = 512 * 1024;

interface CopyCall {
  readonly syscall: string;
  readonly path: string;
  readonly dest: string;
}

/** Copies a file in one step, creating the destination or replacing its content. */
function copy({ disk, paths, nowMs }: Storage, call: CopyCall, mustBeNew: boolean): void {
  const { inode } = paths.existing(call.path, call);
  const { folder, name, inode: existing } = paths.find(call.dest, call);
  if (inode.kind === 'folder' || existing?.kind === 'folder') throw syscallError('EISDIR', call);
  if (existing !== undefined && mustBeNew) throw syscallError('EEXIST', call);
  if (existing === inode) return;
  const target = existing ?? disk.tree.newFile(nowMs(), inode.attributes.mode & 0o7777);
  if (existing === undefined) {
    disk.tree.change({ folder, name, inode: target });
    notifyEntry({ folder, name });
  }
  rememberEntry(target, { folder, name });
  withDiskErrors(call, () => {
    disk.resize(target.content(), 0);
    // The first `content()` returns the simulated file, and the second its bytes.
    disk.write(target.content(), 0, inode.content().content());
  });
  touch(target, nowMs());
}
