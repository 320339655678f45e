/** Starts the programs of this folder. */
import type { ChildProcess } from 'node:child_process';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { environmentError } from '../../../core/errors.ts';
import { startChild } from '../../../core/host/processes.ts';
import { connectChild, type Remote } from '../../../core/host/rpc.ts';
import { nodeFlags } from '../../node-flags.ts';

export type OnSpawn = (pid: number, what: string) => void;

export interface Helper<Api> extends AsyncDisposable {
  readonly api: Remote<Api>;
  readonly child: ChildProcess;
}

/** `prefix` is a command prefix that enters the network in which the program must run. */
export function startHelper<Api>(
  name: 'proxy' | 'detour' | 'probe',
  prefix: readonly string[],
  onSpawn: OnSpawn,
): Helper<Api> {
  const program = fileURLToPath(
    new URL(`./${name}-main${extname(import.meta.url)}`, import.meta.url),
  );
  const [file, ...args] = [...prefix, process.execPath, ...nodeFlags, program] as const;
  const child = startChild(file, args, {
    stdio: ['ignore', 'ignore', 'ignore'],
    ipc: true,
    detached: true,
  });
  const client = connectChild<Api>(child, {
    failed: (message) => environmentError(`the UDP ${name} failed: ${message}`),
    exited: (reason) => environmentError(`the UDP ${name} has ended: ${reason}`),
  });
  if (child.pid !== undefined) onSpawn(child.pid, `UDP ${name}`);
  return { ...client, child };
}
