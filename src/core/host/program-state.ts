/** Looks a program up as a shell would. Behind a wrapper, a missing one is only an exit status. */
import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';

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
