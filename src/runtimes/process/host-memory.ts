/**
 * Finds what a node needs of the host's `/dev/shm`, which its own would hide. People put projects,
 * results and temporary folders there for speed.
 */
import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { isFolder, isWithin, realPath } from '../../core/host/paths.ts';

export const shmFolder = '/dev/shm';

export interface UsedPaths {
  readonly workingFolder: string;
  /** Further folders that the node must reach. */
  readonly folders: readonly string[];
  /** The words of its command and the values of its environment. */
  readonly settings: readonly (string | undefined)[];
}

interface HostEntries {
  /** The names that contain one of the folders. */
  readonly ofRun: readonly string[];
  /** Further names that the settings refer to. They may hold the node's state. */
  readonly named: readonly string[];
}

export function hostEntriesFor(used: UsedPaths, shm: string = shmFolder): HostEntries {
  if (!isFolder(shm)) return { ofRun: [], named: [] };
  const real = realPath(shm);
  const names = readdirSync(real);
  // A project that lies directly in /dev/shm may consist of any of its entries.
  if (realPath(resolve(used.workingFolder)) === real) return { ofRun: names, named: [] };
  const folders = [used.workingFolder, ...used.folders]
    .map((folder) => resolve(folder))
    .flatMap((folder) => [folder, realPath(folder)]);
  const ofRun = names.filter((name) => folders.some((each) => isWithin(each, join(real, name))));
  const settings = used.settings.join('\n');
  const named = names.filter((name) => !ofRun.includes(name) && hasPath(settings, join(shm, name)));
  return { ofRun, named };
}

/** `--socket=/dev/shm/db/s` has the path /dev/shm/db, and `/dev/shm/db-2` does not. */
const hasPath = (text: string, path: string): boolean =>
  text
    .split(path)
    .slice(1)
    .some((rest) => !/^[\w.+-]/.test(rest));
