/**
 * Starts the relay (`relay-main.ts`), a child process that carries connections from this host into
 * a run's network when dsp is not root, and hands accepted sockets to it.
 */
import type { Socket } from 'node:net';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { environmentError } from '../../../core/errors.ts';
import { startChild } from '../../../core/host/processes.ts';
import type { Address } from '../../../core/seams/system.ts';
import { nodeFlags } from '../../node-flags.ts';

export interface GatewayRelay {
  /** Its process, which also keeps the clients' namespace open. */
  readonly pid: number;
  /** Hands over a connection from which nothing has been read. */
  forward(accepted: Socket, target: Address): void;
}

const program = fileURLToPath(new URL(`./relay-main${extname(import.meta.url)}`, import.meta.url));

/** Starts the relay in a new process group. `prefix` selects its namespace. */
export async function startGatewayRelay(
  prefix: readonly string[],
  onSpawn: (pid: number) => void,
): Promise<GatewayRelay> {
  const [file, ...args] = [...prefix, process.execPath, ...nodeFlags, program] as const;
  const child = startChild(file, args, {
    stdio: ['ignore', 'ignore', 'pipe'],
    ipc: true,
    detached: true,
  });
  let stderr = '';
  child.stderr!.on('data', (data: Buffer) => (stderr += data.toString()));
  if (child.pid !== undefined) onSpawn(child.pid);
  await new Promise((resolve, reject) => {
    const fail = (why: string): void => reject(environmentError(`cannot start the relay: ${why}`));
    child.once('message', resolve);
    child.on('error', (error) => fail(error.message));
    child.once('close', () => fail(stderr.trim()));
  });
  return {
    pid: child.pid!,
    forward(accepted, target) {
      child.send(target, accepted, (error) => {
        if (error !== null) accepted.destroy();
      });
    },
  };
}
