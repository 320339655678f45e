/** The controller's side of the tracer; see `tracer/main.ts`. */
import { fork } from 'node:child_process';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { environmentError, harnessError } from '../../core/errors.ts';
import type { Message, ProcessClock, Request } from './messages.ts';
import { nativeFile } from './native.ts';

const program = fileURLToPath(new URL(`./tracer/main${extname(import.meta.url)}`, import.meta.url));

/** Disposal kills every process that is still traced. */
export interface TracerProcess extends AsyncDisposable {
  /** Precedes a command, so that the command can be traced and waits for it. */
  readonly launcher: readonly string[];
  /** Aborted when the tracer has failed or ended, and the nodes with it. */
  readonly lost: AbortSignal;
  ask(request: Request): Promise<readonly ProcessClock[]>;
}

export async function startTracer(): Promise<TracerProcess> {
  if (process.platform !== 'linux' || process.arch !== 'x64')
    throw environmentError('the clocks of servers can be changed on x86-64 Linux only');
  const native = await nativeFile();
  // In a group of its own, it outlasts a Ctrl-C, after which the nodes are still needed.
  const child = fork(program, [native], {
    detached: true,
    execArgv: [],
    env: { ...process.env, NODE_OPTIONS: '' },
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  });
  const lost = new AbortController();
  const waiting: PromiseWithResolvers<readonly ProcessClock[]>[] = [];
  const lose = (error: Error): void => {
    lost.abort(error);
    for (const each of waiting.splice(0)) each.reject(lost.signal.reason);
  };
  child.on('message', (message: Message) => {
    if (message.type === 'reply') waiting.shift()?.resolve(message.processes);
    else lose(environmentError(message.why, message.hint));
  });
  const ended = new Promise<void>((resolve) => {
    const end = (how: unknown): void => {
      lose(harnessError(`the process that changes the clocks of servers ended: ${String(how)}`));
      resolve();
    };
    child.on('exit', (code, signal) => end(signal ?? `exit code ${code}`)).on('error', end);
  });
  return {
    launcher: [native, String(child.pid)],
    lost: lost.signal,
    async ask(request) {
      lost.signal.throwIfAborted();
      const reply = Promise.withResolvers<readonly ProcessClock[]>();
      waiting.push(reply);
      // It cannot be sent only if the tracer has ended, which rejects the reply.
      child.send(request, () => {});
      return reply.promise;
    },
    async [Symbol.asyncDispose]() {
      child.kill('SIGKILL');
      await ended;
    },
  };
}
