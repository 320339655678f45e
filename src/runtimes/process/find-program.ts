/** Checks that a server's program exists before starting it. */
import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { environmentError } from '../../core/errors.ts';

/** Throws an environment error if a shell would not find the program. */
export function refuseMissingProgram(
  program: string,
  searched = process.env['PATH'] ?? '',
  workingFolder = '.',
): void {
  if (program.includes('/')) {
    if (isProgram(resolve(workingFolder, program))) return;
    const reason = existsSync(resolve(workingFolder, program))
      ? 'not an executable file'
      : 'no such program';
    throw environmentError(`${program}: ${reason}`, 'check `command[0]`');
  }
  const folders = searched.split(delimiter);
  if (folders.some((folder) => isProgram(join(folder, program)))) return;
  throw environmentError(
    `${program}: not found: is it installed and on PATH?`,
    `PATH is ${searched || 'empty'}`,
  );
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
