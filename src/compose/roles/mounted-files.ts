/**
 * Gives access to the host files that a database's container would see, by their container paths.
 */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { usageError } from '../../core/errors.ts';
import { isWithin } from '../../core/host/paths.ts';
import { readComposeText } from '../project/document.ts';
import { withLocation, unique } from '../project/values.ts';

export interface MountedFiles {
  /** The path of a file on this host; undefined if no mount has it. */
  readonly find: (path: string) => string | undefined;
  /** Throws a usage error if no mount has it. */
  readonly read: (path: string) => string;
  /** The sorted paths of the files in a folder that have this ending. */
  readonly list: (folder: string, ending: string) => readonly string[];
  /** Whether a file was found in the mount at this path. */
  readonly isUsed: (target: string) => boolean;
}

/**
 * The most reads for one service. More are taken as a sign of configuration files that include each
 * other.
 */
const readsMax = 200;

/** `mounts` maps container paths to host paths. */
export function mountedFiles(mounts: Readonly<Record<string, string>>): MountedFiles {
  // Longest first, so that the innermost mount of a path is found.
  const targets = Object.keys(mounts).toSorted((a, b) => b.length - a.length);
  const used = new Set<string>();
  let reads = 0;
  const locate = (rawPath: string, kind: 'isFile' | 'isDirectory'): string | undefined => {
    const path = posix.normalize(rawPath);
    const target = targets.find((each) => isWithin(path, each));
    if (target === undefined) return undefined;
    const source = posix.join(mounts[target]!, path.slice(target.length));
    if (!existsSync(source) || !statSync(source)[kind]()) return undefined;
    if (kind === 'isFile') used.add(target);
    return source;
  };
  const find = (path: string): string | undefined => locate(path, 'isFile');
  return {
    find,
    read(path) {
      const source = find(path);
      if (source === undefined) throw usageError(`none of its mounts has the file ${path}`);
      if (++reads > readsMax) throw usageError(`its files include each other: ${path}`);
      return withLocation(source, () => readComposeText(source));
    },
    list(folder, ending) {
      const source = locate(folder, 'isDirectory');
      // Single files may be mounted into the folder too. `find` below drops the names that are
      // elsewhere.
      const names = [
        ...(source ? readdirSync(source) : []),
        ...targets.map((each) => posix.basename(each)),
      ];
      return unique(names)
        .filter((name) => name.endsWith(ending) && !name.startsWith('.'))
        .toSorted()
        .map((name) => posix.join(folder, name))
        .filter(find);
    },
    isUsed: (target) => used.has(target),
  };
}
