/** Starts the clock tracer (`tracer/main.ts`) and connects the controller to it. */
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { environmentError, harnessError } from '../../core/errors.ts';
import { startChild } from '../../core/host/processes.ts';
import { connectChild, type Remote } from '../../core/host/rpc.ts';
import type { TracerApi, TracerFailure } from './messages.ts';
import { nativeFile } from './native.ts';

const program = fileURLToPath(new URL(`./tracer/main${extname(import.meta.url)}`, import.meta.url));

/** Disposal kills every process that is still traced. */
export interface TracerProcess extends AsyncDisposable {
  /** A command prefix that permits the tracer to attach, and waits until it has. */
  readonly launcher: readonly string[];
  /** Aborted when the tracer has failed or exited, which also ends the nodes. */
  readonly lost: AbortSignal;
  readonly api: Remote<TracerApi>;
}

export async function startTracer(): Promise<TracerProcess> {
  if (process.platform !== 'linux' || process.arch !== 'x64')
    throw environmentError('the clocks of servers can be changed on x86-64 Linux only');
  const native = await nativeFile();
  // A separate process group lets the tracer survive Ctrl-C, after which the nodes are still
  // needed.
  const child = startChild(process.execPath, [program, native], {
    detached: true,
    env: { ...process.env, NODE_OPTIONS: '' },
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'ignore'],
    ipc: true,
  });
  const tracer = connectChild<TracerApi>(child, {
    failed: environmentError,
    exited: (how) => harnessError(`the process that changes the clocks of servers ended: ${how}`),
  });
  child.on('message', ({ why, hint }: Partial<TracerFailure>) => {
    if (why !== undefined) tracer.lost.abort(environmentError(why, hint));
  });
  return { ...tracer, launcher: [native, String(child.pid)], lost: tracer.lost.signal };
}
