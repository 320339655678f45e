/** Which programs are installed. */
import { installedPaths } from '../../core/host/installed.ts';

/** The path of a program; `a|b` is the first of the two that is installed. */
export const programPath = (names: string): string | undefined =>
  names.split('|').flatMap(installedPaths)[0];

/** Those that are missing, as text: `mongod`, `valkey-server or redis-server`. */
export const missingPrograms = (needs: readonly string[]): readonly string[] =>
  needs
    .filter((names) => programPath(names) === undefined)
    .map((names) => names.replace('|', ' or '));
