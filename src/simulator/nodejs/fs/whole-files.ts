/**
 * The calls of `node:fs` that open a file, use it and close it. As on a real host, a node can be
 * killed between these steps, and leave an empty file.
 */
import { constants } from 'node:fs';
import { bytesOf, optionsOf, pathOf, textOrBytes } from './arguments.ts';
import { notifyEntry, rememberEntry } from './file-events.ts';
import type { OpenFiles } from './open-files.ts';
import { cached, type Operation } from './operation.ts';
import { failed } from './places.ts';
import { attempt, type Storage, touch } from './storage.ts';

export const wholeFileCalls = (storage: Storage, files: OpenFiles) => ({
  readFile(file: unknown, given?: unknown): Operation<string | Buffer> {
    const options = optionsOf(given);
    return withFile(files, file, [options.flag], function* (fd) {
      const bytes = Buffer.alloc(files.remaining(fd));
      const length = yield* files.read(fd, bytes);
      return textOrBytes(bytes.subarray(0, length), options);
    });
  },
  writeFile: (file: unknown, data: unknown, options?: unknown) =>
    write(files, file, data, options, 'w'),
  appendFile: (file: unknown, data: unknown, options?: unknown) =>
    write(files, file, data, options, 'a'),
  truncate: (file: unknown, length?: unknown) =>
    withFile(files, file, ['r+'], (fd) => files.resize(fd, Number(length ?? 0))),
  *copyFile(from: unknown, to: unknown, mode: unknown = 0): Operation<void> {
    const call = { syscall: 'copyfile', path: pathOf(from), dest: pathOf(to) };
    yield cached;
    copy(storage, call, (Number(mode) & constants.COPYFILE_EXCL) !== 0);
  },
});

/** Uses the file at a path, or one that the program has already opened. */
function* withFile<T>(
  files: OpenFiles,
  file: unknown,
  [flags, mode]: readonly [flags: unknown, mode?: unknown],
  use: (fd: unknown) => Operation<T>,
): Operation<T> {
  if (typeof file === 'number') return yield* use(file);
  const fd = yield* files.open(file, flags, mode);
  try {
    return yield* use(fd);
  } finally {
    yield* files.close(fd);
  }
}

function* write(
  files: OpenFiles,
  file: unknown,
  data: unknown,
  given: unknown,
  flags: string,
): Operation<void> {
  const { flag = flags, mode, encoding, flush } = optionsOf(given);
  const bytes = bytesOf(data, encoding);
  yield* withFile(files, file, [flag, mode], function* (fd) {
    if (bytes.length > 0) yield* files.write(fd, bytes);
    if (flush === true) yield* files.sync(fd);
  });
}

interface CopyCall {
  readonly syscall: string;
  readonly path: string;
  readonly dest: string;
}

function copy({ disk, places, nowMs }: Storage, call: CopyCall, mustBeNew: boolean): void {
  const { inode } = places.existing(call.path, call);
  const { folder, name, inode: existing } = places.find(call.dest, call);
  if (inode.kind === 'folder' || existing?.kind === 'folder') throw failed('EISDIR', call);
  if (existing !== undefined && mustBeNew) throw failed('EEXIST', call);
  if (existing === inode) return;
  const target = existing ?? disk.tree.newFile(nowMs(), inode.attributes.mode & 0o7777);
  if (existing === undefined) {
    disk.tree.change({ folder, name, inode: target });
    notifyEntry({ folder, name });
  }
  rememberEntry(target, { folder, name });
  attempt(call, () => {
    disk.resize(target.content(), 0);
    disk.write(target.content(), 0, inode.content().content());
  });
  touch(target, nowMs());
}
