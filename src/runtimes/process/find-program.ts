/** Checks that a server's program exists before starting it. */
import { environmentError } from '../../core/errors.ts';
import { programState } from '../../core/host/program-state.ts';

/** Throws an environment error if a shell would not find the program. */
export function refuseMissingProgram(
  program: string,
  searched = process.env['PATH'] ?? '',
  workingFolder = '.',
): void {
  const state = programState(program, searched, workingFolder);
  if (state === 'executable') return;
  if (program.includes('/')) {
    const reason = state === 'missing' ? 'no such program' : 'not an executable file';
    throw environmentError(`${program}: ${reason}`, 'check `command[0]`');
  }
  throw environmentError(
    `${program}: not found: is it installed and on PATH?`,
    `PATH is ${searched || 'empty'}`,
  );
}
