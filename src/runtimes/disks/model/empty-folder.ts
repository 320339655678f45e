/** Empties data folders on the host's own disk. */
import { lstatSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';

/** Keeps the folder itself: it may be a mount point. */
export function emptyFolder(folder: string): void {
  for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true });
}

/** Whether any file below the folder was modified after this date. */
export const hasFileNewerThan = (folder: string, date: Date): boolean =>
  readdirSync(folder, { recursive: true, withFileTypes: true }).some(
    (entry) => entry.isFile() && lstatSync(join(entry.parentPath, entry.name)).mtime > date,
  );
