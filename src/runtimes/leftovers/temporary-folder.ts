/** Temporary folders of runs. A folder's name identifies the process that owns it. */
import { mkdtempSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isGone, thisController } from './controller.ts';
import { ownEntries, ownFolder } from './own-folder.ts';

const ending = '.folder-';

/** Creates a folder that is removed when it is disposed of, or by a later dsp. */
export function temporaryFolder(): Disposable & { readonly path: string } {
  const path = mkdtempSync(join(ownFolder(), thisController() + ending));
  return { path, [Symbol.dispose]: () => removeFolder(path) };
}

/** The folders whose process has ended. */
export const abandonedFolders = (): string[] =>
  ownEntries().filter((path) => {
    const name = basename(path);
    return name.includes(ending) && isGone(name.slice(0, name.lastIndexOf(ending)));
  });

export const removeFolder = (path: string): void => rmSync(path, { recursive: true, force: true });
