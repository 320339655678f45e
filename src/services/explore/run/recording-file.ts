/** Moves a finished recording to its path, so that the file there is always a whole one. */
import { accessSync, constants, statSync } from 'node:fs';
import { copyFile, open, rename, rm } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { messageOf, usageError } from '../../../core/errors.ts';
import { isFolder, realPath } from '../../../core/host/paths.ts';

/** Fails before anything starts, so that a session in the browser is not lost at its end. */
export function requireWritableRecording(file: string): void {
  if (file === '') throw usageError('--traffic needs the name of a file');
  const folder = dirname(realPath(resolve(file)));
  if (!isFolder(folder)) throw usageError(`${file} cannot be written: its folder does not exist`);
  try {
    accessSync(folder, constants.W_OK);
    if (statSync(file, { throwIfNoEntry: false })?.isFile() !== false) return;
  } catch (cause) {
    throw usageError(`${file} cannot be written: ${messageOf(cause)}`, undefined, cause);
  }
  throw usageError(`${file} cannot be written: it is not a regular file`);
}

/** Where the recording of a failed command goes, if an earlier recording exists. */
export const incompleteNameOf = (file: string): string =>
  `${file.replace(/\.har$/i, '')}.incomplete.har`;

/** The draft may be on another file system, so it is copied before it is renamed. */
export async function saveRecording(file: string, draft: string): Promise<void> {
  const target = realPath(resolve(file));
  const copy = `${target}.${process.pid}.tmp`;
  try {
    await copyFile(draft, copy, constants.COPYFILE_EXCL);
    await using copied = await open(copy, 'r+');
    await copied.sync();
    await rename(copy, target);
  } finally {
    await rm(copy, { force: true });
  }
}
