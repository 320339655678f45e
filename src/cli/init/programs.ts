/** Looks up the programs that are installed on this host. */
import { installedPaths } from '../../core/host/installed.ts';

/** The path of a program; `a|b` is the first of the two that is installed. */
export const programPath = (names: string): string | undefined =>
  names.split('|').flatMap(installedPaths)[0];

/** The names of the missing programs, such as `mongod` or `valkey-server or redis-server`. */
export const missingPrograms = (needs: readonly string[]): readonly string[] =>
  needs
    .filter((names) => programPath(names) === undefined)
    .map((names) => names.replace('|', ' or '));
