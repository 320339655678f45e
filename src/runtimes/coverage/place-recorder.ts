/**
 * Copies `recorder.cjs`, the preloaded script that writes a Node.js process's coverage counters, to
 * a folder from which a real node can load it, also in a container.
 */
import { constants, copyFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

export const recorderName = 'recorder.cjs';
export const recorderSource = new URL(`./${recorderName}`, import.meta.url);

export function installRecorder(folder: string): void {
  const path = join(folder, recorderName);
  rmSync(path, { force: true });
  copyFileSync(recorderSource, path, constants.COPYFILE_EXCL);
}
