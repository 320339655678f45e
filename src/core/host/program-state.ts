/** Looks a program up as a shell would. Behind a wrapper, a missing one is only an exit status. */
import { accessSync, constants, existsSync, realpathSync, statSync } from 'node:fs';
import { basename, delimiter, resolve } from 'node:path';
import type { Invocation } from './confinement.ts';

/** `searched` is the program's PATH. */
export function programState(
  program: string,
  searched: string,
  workingFolder: string,
): 'executable' | 'not-executable' | 'missing' {
  const paths = candidatesOf(program, searched, workingFolder);
  if (paths.some(isProgram)) return 'executable';
  return paths.some((path) => existsSync(path)) ? 'not-executable' : 'missing';
}

export const programPathOf = (
  program: string,
  searched: string,
  workingFolder: string,
): string | undefined => candidatesOf(program, searched, workingFolder).find(isProgram);

/**
 * Whether an ordinary user's program needs a setuid bit, as `sudo` does, and every snap through its
 * launcher. That bit has no effect in a user namespace, or under `PR_SET_NO_NEW_PRIVS`.
 */
export function gainsPrivileges({
  command,
  environment,
  workingFolder = '.',
}: Invocation): boolean {
  if (process.getuid?.() === 0) return false;
  const path = programPathOf(command[0]!, environment['PATH'] ?? '', workingFolder);
  if (path === undefined) return false;
  return (statSync(path).mode & setuidBit) !== 0 || basename(realpathSync(path)) === 'snap';
}

const setuidBit = 0o4000;

function candidatesOf(program: string, searched: string, workingFolder: string): string[] {
  const folders = program.includes('/') ? ['.'] : searched.split(delimiter);
  return folders.map((folder) => resolve(workingFolder, folder, program));
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
