/**
 * Starts a node's guard, the program that blocks its outbound connections, as a process of this
 * host in the node's network namespace.
 */
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { environmentError, messageOf } from '../../../core/errors.ts';
import { startChild } from '../../../core/host/processes.ts';
import { nodeFlags } from '../../node-flags.ts';
import { type GuardProcess, guardProgram } from '../egress/guard.ts';
import { inNetworkOf } from './namespaces.ts';
import { toolsEnvironment } from './privileges.ts';

/** `keeper` is a process in the node's namespace. */
export async function spawnGuard(
  keeper: number,
  argument: string,
  onSpawn: (pid: number) => void,
): Promise<GuardProcess> {
  const program = [process.execPath, ...nodeFlags, fileURLToPath(guardProgram)];
  const [file, ...args] = [...inNetworkOf(keeper), ...program, argument] as const;
  // NODE_OPTIONS is cleared: a preloaded module could write to stdout or open connections.
  const env = { ...process.env, ...toolsEnvironment(), NODE_OPTIONS: '' };
  const child = startChild(file, args, { env, detached: true });
  await once(child, 'spawn').catch((cause: unknown) => {
    throw environmentError(`cannot start the guard of a network: ${messageOf(cause)}`);
  });
  onSpawn(child.pid!);
  return child as ChildProcessWithoutNullStreams;
}
