/**
 * Runs a user's command, such as `ssh` or `kubectl`.
 *
 * It gets a session of its own, so that Ctrl-C does not interrupt the command that undoes a fault.
 * Its output goes to unlinked files and not to pipes: a server that it starts in the background
 * would keep a pipe open, and get SIGPIPE when dsp ends.
 */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { closeSync, fstatSync, openSync, readSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { environmentError, messageOf } from '../../core/errors.ts';
import type { Command, FaultLedger } from '../../core/seams/external.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';
import { shortened } from '../../core/text/visible-text.ts';

const outputBytesMax = 1 << 20;
const loggedLinesMax = 40;
const lineLengthMax = 300;

/** `say` writes a line to the log of the run in `folder`. */
export const commandRunner =
  (folder: string, say: (line: string) => void): FaultLedger['run'] =>
  async (label, command, timeoutMs) => {
    using stdout = outputFile(folder);
    using stderr = outputFile(folder);
    say(`${label}: ${commandLine(command)}`);
    const failure = await execute(command, [stdout.descriptor, stderr.descriptor], timeoutMs);
    const output = stdout.read();
    const lines = `${output}\n${stderr.read()}`.split('\n').filter((line) => line.trim() !== '');
    const last = lines.slice(-loggedLinesMax).map((line) => shortened(line.trim(), lineLengthMax));
    for (const line of last) say(`${label} | ${line}`);
    if (failure === undefined) return output;
    say(`${label} ${failure}`);
    throw environmentError(
      `${label} ${failure}${last.length === 0 ? '' : `: ${last.at(-1)}`}`,
      `the command was: ${commandLine(command)}`,
    );
  };

/** Resolves with how it failed, or with undefined. */
function execute(
  [file, ...args]: Command,
  outputs: readonly number[],
  timeoutMs: number,
): Promise<string | undefined> {
  return new Promise((resolve) => {
    const child = spawn(file!, args, { detached: true, stdio: ['ignore', ...outputs] });
    let isLate = false;
    const timer = setTimeout(() => {
      isLate = true;
      try {
        process.kill(-child.pid!, 'SIGKILL');
      } catch {
        // It has just ended, or belongs to another user, as after sudo.
        end(undefined);
      }
    }, timeoutMs);
    const end = (failure: string | undefined): void => {
      clearTimeout(timer);
      resolve(isLate ? `did not finish within ${timeoutMs / 1000} s` : failure);
    };
    child.on('error', (error: NodeJS.ErrnoException) =>
      end(`cannot run: ${error.code === 'ENOENT' ? `${file} was not found` : messageOf(error)}`),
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
    /** The end of the output, if it is too long. */
    read(): string {
      const { size } = fstatSync(descriptor);
      const bytes = Buffer.alloc(Math.min(size, outputBytesMax));
      readSync(descriptor, bytes, 0, bytes.length, size - bytes.length);
      return bytes.toString();
    },
    [Symbol.dispose]: () => closeSync(descriptor),
  };
}
