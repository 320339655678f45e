/** Runs one of dsp's programs in a container, connected through the daemon's API. */
import { Socket } from 'node:net';
import { extname } from 'node:path';
import { createInterface } from 'node:readline';
import { PassThrough, type Readable, type Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { environmentError } from '../../core/errors.ts';
import { nodeFlags } from '../node-flags.ts';
import type { RunningContainer } from './container.ts';
import { daemonMessage } from './daemon.ts';
import { pathInImage } from './node-image.ts';

export interface ExecStreams {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
}

/**
 * Starts `program`, a module of dsp, with Node in the running container, and returns its streams.
 * The container must be of dsp's own image.
 */
export async function execProgram(
  { container }: RunningContainer,
  program: URL,
  ...args: readonly string[]
): Promise<ExecStreams> {
  const exec = await container.exec({
    Cmd: ['node', ...nodeFlags, pathInImage(program), ...args],
    AttachStdin: true,
    AttachStdout: true,
    AttachStderr: true,
  });
  const stream = await exec.start({ hijack: true, stdin: true });
  if (stream instanceof Socket) stream.setNoDelay(true);
  const stdout = new PassThrough();
  const stderr = new PassThrough();
  container.modem.demuxStream(stream, stdout, stderr);
  const end = (): void => [stdout, stderr].forEach((each) => each.end());
  stream.once('end', end).once('close', end);
  return { stdin: stream, stdout, stderr };
}

/** Exchanges JSON lines with a program. Disposal closes the program's input, which ends it. */
export interface Channel<Sent> extends Disposable {
  readonly send: (message: Sent) => void;
  /** Aborted with an environment error when the program or its connection ends. */
  readonly lost: AbortSignal;
}

/** Starts the program `NAME-main` of this folder. `what` describes it in error messages. */
export async function openChannel<Sent>(
  container: RunningContainer,
  { name, what }: { readonly name: string; readonly what: string },
  onMessage: (message: unknown) => void,
): Promise<Channel<Sent>> {
  const program = new URL(`./${name}-main${extname(import.meta.url)}`, import.meta.url);
  const { stdin, stdout, stderr } = await execProgram(container, program).catch((cause) => {
    throw environmentError(`cannot start ${what}: ${daemonMessage(cause)}`, undefined, cause);
  });
  stdin.on('error', () => {});
  const lines = createInterface(stdout).on('line', (line) => {
    // A program that is killed may leave half a line.
    if (!stdout.readableEnded) onMessage(JSON.parse(line));
  });
  const lost = new AbortController();
  // stderr ends when the program does. Its first `…Error` line is taken as the reason.
  void text(stderr).then((log) => {
    const why = /^\w*Error\b.*/m.exec(log)?.[0] ?? 'its container or the connection to it ended';
    return lost.abort(environmentError(`${what} stopped during the run: ${why}`));
  });
  return {
    send: (message) => void (stdin.writable && stdin.write(`${JSON.stringify(message)}\n`)),
    lost: lost.signal,
    [Symbol.dispose]() {
      lines.close();
      stdout.resume();
      stdin.end();
      stdin.destroy();
    },
  };
}
