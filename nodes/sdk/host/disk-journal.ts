/**
 * Files with a journal of what would survive a power failure.
 *
 * The operating system keeps everything that a killed process wrote, synced or not. So the
 * controller simulates the power failure: once the node is dead, it removes everything that the
 * journal does not list as durable. Files are identified by their inode, since a rename may be lost
 * too. A removed or replaced file is kept in a separate folder until the removal is durable.
 */
import {
  closeSync,
  existsSync,
  fstatSync,
  linkSync,
  openSync,
  readdirSync,
  readSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import type { Files } from '../files.ts';
import type { hostFolders } from './host-faults.ts';

/** One line of the journal. `file` is an inode number. */
export type DiskEvent =
  /** Only the first `length` bytes are durable. */
  | { readonly event: 'sync'; readonly file: number; readonly length: number }
  /** The bytes after `length` that were truncated, in base64. */
  | {
      readonly event: 'truncate';
      readonly file: number;
      readonly length: number;
      readonly cut: string;
    }
  /** The file was renamed while it had `length` bytes. */
  | { readonly event: 'rename'; readonly file: number; readonly length: number }
  /** The file is gone, and its inode number may be reused. */
  | { readonly event: 'forget'; readonly file: number }
  /** Only these names are durable. */
  | { readonly event: 'sync-folder'; readonly files: Readonly<Record<string, number>> };

/** The numbers of the files in a folder, by name. */
export const fileNumbers = (folder: string): Record<string, number> =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, statSync(join(folder, name)).ino]));

/** `files` must be those of `folders.files`, and must be used one operation at a time. */
export function journalled(files: Files, folders: ReturnType<typeof hostFolders>): Files {
  const journal = openSync(folders.journal, 'a');
  const writeEvent = (event: DiskEvent): void =>
    void writeSync(journal, `${JSON.stringify(event)}\n`);
  const pathOf = (name: string): string => join(folders.files, name);
  /** Hard-links a file that is about to disappear, so that a power failure can bring it back. */
  const keepUntilFolderSync = (name: string): void => {
    if (!existsSync(pathOf(name))) return;
    const kept = join(folders.removed, `${statSync(pathOf(name)).ino}`);
    if (!existsSync(kept)) linkSync(pathOf(name), kept);
  };
  return {
    ...files,
    async truncate(name, length) {
      const cut = readFrom(pathOf(name), length);
      const { ino } = statSync(pathOf(name));
      writeEvent({ event: 'truncate', file: ino, length, cut: cut.toString('base64') });
      await files.truncate(name, length);
    },
    async rename(from, to) {
      keepUntilFolderSync(to);
      await files.rename(from, to);
      const { ino, size } = statSync(pathOf(to));
      writeEvent({ event: 'rename', file: ino, length: size });
    },
    async remove(name) {
      keepUntilFolderSync(name);
      await files.remove(name);
    },
    async syncFile(name) {
      await files.syncFile(name);
      const { ino, size } = statSync(pathOf(name));
      writeEvent({ event: 'sync', file: ino, length: size });
    },
    async syncFolder() {
      await files.syncFolder();
      writeEvent({ event: 'sync-folder', files: fileNumbers(folders.files) });
      // The removals are durable now, so the kept files are no longer needed.
      for (const kept of readdirSync(folders.removed)) {
        writeEvent({ event: 'forget', file: Number(kept) });
        rmSync(join(folders.removed, kept));
      }
    },
  };
}

/** The bytes of the file from `start` on. */
function readFrom(path: string, start: number): Buffer {
  const file = openSync(path, 'r');
  const bytes = Buffer.alloc(Math.max(0, fstatSync(file).size - start));
  readSync(file, bytes, 0, bytes.length, start);
  closeSync(file);
  return bytes;
}
