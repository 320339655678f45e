/** Temporary folders of runs. A folder's name identifies the process that owns it. */
import { chmodSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { hasControllerEnded, thisController } from './controller.ts';
import { releaseUnusedLocks } from './lock.ts';
import { privateEntries, privateFolder } from './private-folder.ts';

const separator = '.folder-';

/**
 * How long the lock that shows this process is alive is kept after a folder is removed. The next
 * run can then reuse it, which saves starting a process.
 */
const keepLockMs = 1000;
let release: NodeJS.Timeout | undefined;

/** Creates a folder that is removed when it is disposed of, or by a later dsp. */
export function temporaryFolder(): Disposable & { readonly path: string } {
  const path = mkdtempSync(join(privateFolder(), thisController() + separator));
  return {
    path,
    [Symbol.dispose]() {
      removeFolder(path);
      clearTimeout(release);
      release = setTimeout(releaseUnusedLocks, keepLockMs).unref();
    },
  };
}

/** The folders whose process has ended. */
export const abandonedFolders = (): string[] =>
  privateEntries().filter(
    (path) => basename(path).includes(separator) && hasControllerEnded(ownerOfFolder(path), path),
  );

export const ownerOfFolder = (path: string): string =>
  basename(path).slice(0, basename(path).lastIndexOf(separator));

/** Programs leave folders without write permission, as Go does in its cache of modules. */
export function removeFolder(path: string): void {
  try {
    rmSync(path, { recursive: true, force: true });
  } catch {
    unlockFolders(path);
    rmSync(path, { recursive: true, force: true });
  }
}

function unlockFolders(folder: string): void {
  chmodSync(folder, 0o700);
  for (const entry of readdirSync(folder, { withFileTypes: true }))
    if (entry.isDirectory()) unlockFolders(join(folder, entry.name));
}
