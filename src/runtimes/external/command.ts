/**
 * Runs a user's command, such as `ssh` or `kubectl`.
 *
 * The command runs in a separate session, so that Ctrl-C does not interrupt the undoing of a fault.
 * Its output goes to unlinked files rather than pipes: a server that it starts in the background
 * would keep a pipe open, and get SIGPIPE when dsp exits.
 */
import { randomUUID } from 'node:crypto';
import { closeSync, fstatSync, openSync, readSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { environmentError, messageOf } from '../../core/errors.ts';
import { unguarded } from '../../core/host/confinement.ts';
import { runUserProgramAtExit, startUserProgram } from '../../core/host/user-program.ts';
import type { Command, FaultLedger } from '../../core/seams/external.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';
import { shortened } from '../../core/text/visible-text.ts';

const outputBytesMax = 1 << 20;
const loggedLinesMax = 40;
const lineLengthMax = 300;

/** `log` writes a line to the log of the run in `folder`. */
export const commandRunner =
  (folder: string, log: (line: string) => void): FaultLedger['run'] =>
  async (label, command, timeoutMs) => {
    using stdout = outputFile(folder);
    using stderr = outputFile(folder);
    log(`${label}: ${commandLine(command)}`);
    const failure = await execute(command, [stdout.descriptor, stderr.descriptor], timeoutMs);
    const output = stdout.read();
    const lines = `${output}\n${stderr.read()}`.split('\n').filter((line) => line.trim() !== '');
    const last = lines.slice(-loggedLinesMax).map((line) => shortened(line.trim(), lineLengthMax));
    for (const line of last) log(`${label} | ${line}`);
    if (failure === undefined) return output;
    log(`${label} ${failure}`);
    throw environmentError(
      `${label} ${failure}${last.length === 0 ? '' : `: ${last.at(-1)}`}`,
      `the command was: ${commandLine(command)}`,
    );
  };

/** Blocks until the command has ended, and ignores its result. */
export const runCommandAtExit = (command: Command, timeoutMs: number): void =>
  runUserProgramAtExit({ ...faultProgram(command), stdio: 'ignore' }, timeoutMs);

const faultProgram = (command: Command) => ({
  command,
  environment: process.env,
  confinement: unguarded('faultCommand'),
  lifetime: 'beyond-the-run' as const,
});

/** Resolves with a description of the failure, or with undefined on success. */
function execute(
  command: Command,
  outputs: readonly number[],
  timeoutMs: number,
): Promise<string | undefined> {
  return new Promise((resolve) => {
    const child = startUserProgram({ ...faultProgram(command), stdio: ['ignore', ...outputs] });
    let hasTimedOut = false;
    const timer = setTimeout(() => {
      hasTimedOut = true;
      try {
        process.kill(-child.pid!, 'SIGKILL');
      } catch {
        // The process has just exited, or belongs to another user, as after sudo.
        end(undefined);
      }
    }, timeoutMs);
    const end = (failure: string | undefined): void => {
      clearTimeout(timer);
      resolve(hasTimedOut ? `did not finish within ${timeoutMs / 1000} s` : failure);
    };
    child.on('error', (error: NodeJS.ErrnoException) =>
      end(
        `cannot run: ${error.code === 'ENOENT' ? `${command[0]} was not found` : messageOf(error)}`,
      ),
    );
    child.on('exit', (code, signal) =>
      end(code === 0 ? undefined : `failed with ${signal ?? `exit code ${code}`}`),
    );
  });
}

function outputFile(folder: string) {
  const path = join(folder, `${randomUUID()}.out`);
  const descriptor = openSync(path, 'ax+', 0o600);
  unlinkSync(path);
  return {
    descriptor,
    /** Returns the output, or only its end if it is too long. */
    read(): string {
      const { size } = fstatSync(descriptor);
      const bytes = Buffer.alloc(Math.min(size, outputBytesMax));
      readSync(descriptor, bytes, 0, bytes.length, size - bytes.length);
      return bytes.toString();
    },
    [Symbol.dispose]: () => closeSync(descriptor),
  };
}
