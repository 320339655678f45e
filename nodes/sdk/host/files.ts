/**
 * Env's files on the host's file system: one folder, one operation at a time, with file handles
 * kept open between operations.
 *
 * `syncFile` is fdatasync, which also writes the file's length; `syncFolder` is fsync of the
 * folder.
 */
import { open, readdir, readFile, rename, rm, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import type { Files } from '../files.ts';

/** The folder must exist. */
export const hostFiles = (folder: string): Files => oneAtATime(unorderedFiles(folder));

/**
 * The files of a folder, for callers that wait for each operation before they start another.
 * Disposing of them closes the open ones.
 */
export function unorderedFiles(folder: string): Files & AsyncDisposable {
  const handles = new Map<string, FileHandle>();
  const handleOf = async (name: string): Promise<FileHandle> => {
    const handle = handles.get(name) ?? (await open(join(folder, name), 'a'));
    handles.set(name, handle);
    return handle;
  };
  const forget = async (name: string): Promise<void> => {
    await handles.get(name)?.close();
    handles.delete(name);
  };
  return {
    read: (name) => readIfExists(join(folder, name)),
    append: async (name, bytes) => (await handleOf(name)).appendFile(bytes),
    truncate: async (name, length) => (await handleOf(name)).truncate(length),
    async rename(from, to) {
      await forget(from);
      await forget(to);
      await rename(join(folder, from), join(folder, to));
    },
    async remove(name) {
      await forget(name);
      await rm(join(folder, name), { force: true });
    },
    list: async () => (await readdir(folder)).toSorted(),
    syncFile: async (name) => (await handleOf(name)).datasync(),
    syncFolder: () => syncFolder(folder),
    async [Symbol.asyncDispose]() {
      for (const name of handles.keys()) await forget(name);
    },
  };
}

/** Starts each operation after the previous one has succeeded or failed. */
export function oneAtATime(files: Files): Files {
  let last: Promise<unknown> = Promise.resolve();
  const inTurn = <T>(operation: () => Promise<T>): Promise<T> => {
    const result = last.then(operation, operation);
    last = result;
    return result;
  };
  return {
    read: (name) => inTurn(() => files.read(name)),
    append: (name, bytes) => inTurn(() => files.append(name, bytes)),
    truncate: (name, length) => inTurn(() => files.truncate(name, length)),
    rename: (from, to) => inTurn(() => files.rename(from, to)),
    remove: (name) => inTurn(() => files.remove(name)),
    list: () => inTurn(() => files.list()),
    syncFile: (name) => inTurn(() => files.syncFile(name)),
    syncFolder: () => inTurn(() => files.syncFolder()),
  };
}

async function readIfExists(path: string): Promise<Uint8Array | undefined> {
  try {
    return await readFile(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

async function syncFolder(folder: string): Promise<void> {
  await using handle = await open(folder, 'r');
  await handle.sync();
}
