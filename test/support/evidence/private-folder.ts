/**
 * The private temporary folder of one test file.
 *
 * Tests remove their folders with `using` or in hooks, before Vitest knows that they have failed.
 * So this module wraps `fs.rmSync` and `fs.promises.rm` in the test's process: a temporary folder
 * is moved to a trash folder, where its files remain until the test's result is known.
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { messageOf } from '../../../src/core/errors.ts';

const { rmSync } = fs;
const { rm } = fs.promises;

export interface PrivateFolder {
  readonly path: string;
  emptyTrash(): void;
}

/** Creates the folder in `root`, and makes it the `TMPDIR` of this process and its children. */
export function enterPrivateFolder(root: string): PrivateFolder {
  const path = join(root, process.pid.toString(36));
  const trash = join(path, 'removed');
  fs.mkdirSync(path, { recursive: true });
  // As in /tmp, every user may create files.
  fs.chmodSync(path, 0o1777);
  process.env['TMPDIR'] = path;

  function moveToTrash(target: fs.PathLike, options?: fs.RmOptions): boolean {
    if (typeof target !== 'string' || options?.recursive !== true) return false;
    // `temporaryFolder()` creates its folders one level further down.
    const parent = target.includes('.folder-') ? dirname(dirname(target)) : dirname(target);
    if (parent !== path) return false;
    try {
      fs.mkdirSync(trash, { recursive: true });
      fs.renameSync(target, join(trash, basename(target)));
      return true;
    } catch {
      // The real removal decides whether, for example, a missing folder is an error.
      return false;
    }
  }

  fs.rmSync = (target, options) => {
    if (!moveToTrash(target, options)) rmSync(target, options);
  };
  fs.promises.rm = async (target, options) => {
    if (!moveToTrash(target, options)) await rm(target, options);
  };
  syncBuiltinESMExports();
  return { path, emptyTrash: () => removeOrWarn(trash) };
}

/** Does not throw, because a process that is still ending may write to the folder. */
export function removeOrWarn(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  } catch (error) {
    process.stderr.write(`cannot remove ${folder}: ${messageOf(error)}\n`);
  }
}
