/** Compares absolute paths of files. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

export const isWithin = (path: string, folder: string): boolean =>
  path === folder || path.startsWith(folder.replace(/\/?$/, '/'));

/** Resolves the symbolic links in the part of the path that exists. */
export const realPath = (path: string): string =>
  existsSync(path) ? realpathSync(path) : join(realPath(dirname(path)), basename(path));
