/**
 * Files with a journal of every change and sync.
 *
 * The operating system keeps everything that a killed process wrote, synced or not. So the
 * controller simulates the power failure: it replays the journal on a simulated disk, and once the
 * node is dead, replaces the real files by what that disk has left.
 *
 * A change is recorded before it is made, and a sync after it has returned. A kill can therefore
 * leave the last recorded change unfinished. The next process records the sizes of all files, which
 * show how much of that change was made.
 */
import { openSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Files } from '../files.ts';
import type { hostFolders } from './host-faults.ts';

export type FileChange =
  | { readonly event: 'append'; readonly name: string; readonly base64: string }
  | { readonly event: 'truncate'; readonly name: string; readonly length: number }
  | { readonly event: 'rename'; readonly name: string; readonly to: string }
  | { readonly event: 'remove'; readonly name: string };

export type DiskEvent =
  | FileChange
  | { readonly event: 'sync' | 'failed-sync'; readonly name: string }
  | { readonly event: 'sync-folder' }
  | { readonly event: 'start'; readonly sizes: FileSizes };

/** `atMs` is true time. */
export type JournalLine = DiskEvent & { readonly atMs: number };

export type FileSizes = readonly (readonly [name: string, bytes: number])[];

export interface JournalledFiles extends Files {
  /** Records that a sync has written nothing. The data stays readable, as in Linux's cache. */
  failSync(name: string): void;
}

export const fileSizes = (folder: string): FileSizes =>
  readdirSync(folder).map((name) => [name, statSync(join(folder, name)).size]);

/** `files` must be those of `folders.files`, and must be used one operation at a time. */
export function journalled(
  files: Files,
  folders: ReturnType<typeof hostFolders>,
  trueNowMs: () => number,
): JournalledFiles {
  const journal = openSync(folders.journal, 'a');
  const record = (event: DiskEvent): void =>
    writeFileSync(journal, `${JSON.stringify({ ...event, atMs: trueNowMs() })}\n`);
  // The previous process may have been killed in the middle of a line.
  writeFileSync(journal, '\n');
  record({ event: 'start', sizes: fileSizes(folders.files) });
  return {
    ...files,
    append(name, bytes) {
      record({ event: 'append', name, base64: Buffer.from(bytes).toString('base64') });
      return files.append(name, bytes);
    },
    truncate(name, length) {
      record({ event: 'truncate', name, length });
      return files.truncate(name, length);
    },
    rename(name, to) {
      record({ event: 'rename', name, to });
      return files.rename(name, to);
    },
    remove(name) {
      record({ event: 'remove', name });
      return files.remove(name);
    },
    async syncFile(name) {
      await files.syncFile(name);
      record({ event: 'sync', name });
    },
    failSync: (name) => record({ event: 'failed-sync', name }),
    async syncFolder() {
      await files.syncFolder();
      record({ event: 'sync-folder' });
    },
  };
}
