/** Lists and copies the user's files, so that nodes can write to a copy and not to the original. */
import * as fs from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { environmentError } from '../../core/errors.ts';
import { isWithin, realPath } from '../../core/host/paths.ts';

export interface Entry {
  /** Relative to the source; `.` for the source itself. */
  readonly name: string;
  readonly stats: fs.Stats;
}

const gigabytesMax = 4;

/**
 * Lists files, folders and links, each folder before its content. Skips sockets, devices, and
 * anything that the user may not read, such as the data folder of a database in a container.
 */
export function entriesOf(source: string, excluded: readonly string[]): readonly Entry[] {
  const entries: Entry[] = [];
  const names = ['.'];
  let bytes = 0;
  for (const name of names) {
    const path = join(source, name);
    const stats = fs.lstatSync(path, { throwIfNoEntry: false });
    if (stats === undefined) continue;
    if (name !== '.' && (excluded.includes(path) || !canBeCopied(path, stats))) continue;
    bytes += stats.size;
    if (bytes > gigabytesMax * 1e9)
      throw environmentError(
        `nodes need a copy of ${source}, which exceeds the limit of ${gigabytesMax} GB`,
        'mount it with :ro; outside containers, privateFiles: false lets a role write to the original',
      );
    entries.push({ name, stats });
    if (stats.isDirectory()) for (const each of fs.readdirSync(path)) names.push(join(name, each));
  }
  return entries;
}

export function copyFiles(source: string, target: string, excluded: readonly string[] = []): void {
  for (const { name, stats } of entriesOf(source, excluded)) {
    const from = join(source, name);
    const to = join(target, name);
    // The owner needs all permissions on a folder in order to remove it.
    if (stats.isDirectory()) fs.mkdirSync(to, { recursive: true, mode: stats.mode | 0o700 });
    else if (stats.isSymbolicLink()) fs.symlinkSync(fs.readlinkSync(from), to);
    else fs.copyFileSync(from, to, fs.constants.COPYFILE_FICLONE);
    fs.lutimesSync(to, stats.atime, stats.mtime);
  }
}

/**
 * The results to exclude from copies: the parent of the run's folder, which holds earlier runs too,
 * or only the run's folder if that parent contains the working folder.
 */
export function resultsAround(runFolder: string): string {
  const runs = dirname(realPath(resolve(runFolder)));
  return isWithin(process.cwd(), runs) ? realPath(resolve(runFolder)) : runs;
}

function canBeCopied(path: string, stats: fs.Stats): boolean {
  if (!stats.isFile() && !stats.isDirectory()) return stats.isSymbolicLink();
  try {
    fs.accessSync(path, fs.constants.R_OK | (stats.isFile() ? 0 : fs.constants.X_OK));
    return true;
  } catch {
    return false;
  }
}
