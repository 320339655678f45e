/** Starts the relay that loses replies as a process of this host. */
import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { extname } from 'node:path';
import { environmentError } from '../../core/errors.ts';
import { connectChild } from '../../core/host/rpc.ts';
import type { RelayApi } from '../../network/relay/relay.ts';
import { nodeFlags } from '../node-flags.ts';

const program = fileURLToPath(
  new URL(`../../network/relay/relay-main${extname(import.meta.url)}`, import.meta.url),
);

export interface RelayProcess extends AsyncDisposable {
  readonly api: RelayApi;
}

/** `prefix` is what its command begins with, where it runs in another network. */
export function startReplyRelay(
  prefix: readonly string[],
  onSpawn: (pid: number) => void,
): RelayProcess {
  const [file, ...args] = [...prefix, process.execPath, ...nodeFlags, program] as const;
  const child = spawn(file, args, { stdio: ['ignore', 'ignore', 'ignore', 'ipc'], detached: true });
  const relay = connectChild<RelayApi>(child, {
    failed: (message) => environmentError(`${name} failed: ${message}`),
    exited: () => environmentError(`${name} has ended`),
  });
  if (child.pid === undefined) throw environmentError(`${name} cannot be started`);
  onSpawn(child.pid);
  return relay;
}

const name = 'the relay for faults of single connections';
