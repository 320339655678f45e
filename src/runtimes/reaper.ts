/**
 * Starts a reaper: a process that outlives the controller and cleans up after it. The reaper learns
 * of the controller's exit when its standard input closes.
 */
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { environmentError } from '../core/errors.ts';
import type { RunRecord } from './leftovers/run-record.ts';

/**
 * Starts the `reaper-main` in the caller's folder, in a separate process group. `callerUrl` is the
 * caller's `import.meta.url`.
 */
export function startReaper(callerUrl: string, { path }: Pick<RunRecord, 'path'>) {
  const main = fileURLToPath(new URL(`./reaper-main${extname(callerUrl)}`, callerUrl));
  const reaper = execa(process.execPath, [main, path], {
    stdin: 'pipe',
    stdout: 'ignore',
    stderr: 'ignore',
    detached: true,
    cleanup: false,
    reject: false,
    buffer: false,
  });
  if (reaper.pid === undefined) throw environmentError('the reaper process could not be started');
  // Writing to a reaper that has already exited is not an error.
  reaper.stdin.on('error', () => {});
  return reaper;
}

/**
 * Cleans up after the run when its standard input closes, unless a message has reported that
 * nothing is left.
 */
export type Reaper = ReturnType<typeof startReaper>;
