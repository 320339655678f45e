/** Starts the process that serves a node's disk (`disk-main.ts`), and connects to it by RPC. */
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { DiskModel } from '../../../core/faults/disk-model.ts';
import { userNamespaceFlags } from '../../../core/host/privileges.ts';
import { environmentError } from '../../../core/errors.ts';
import { startChild } from '../../../core/host/processes.ts';
import { connectChild, type Remote } from '../../../core/host/rpc.ts';
import { nodeFlags } from '../../node-flags.ts';
import { inMountsOf } from '../../supervisor/namespace-holder.ts';
import { unmountedStatus } from './mount.ts';
import type { ServedDisk } from './served-disk.ts';

export interface DiskProcess {
  readonly pid: number;
  /** A command prefix that enters the disk's mount namespace and keeps the working folder. */
  readonly prefix: readonly string[];
  /** Like `prefix`, with another working folder. */
  prefixIn(workingFolder: string): readonly string[];
  readonly disk: Remote<ServedDisk>;
  /** Resolves with the reason when the process has ended. */
  readonly ended: Promise<string>;
}

/**
 * The heap is too small to gain from the collector's threads. V8 would also derive so low a limit
 * from it that the short-lived copies of overwritten pages cause a full collection every second.
 */
const heapFlags: readonly string[] = [
  ...nodeFlags,
  '--single-threaded-gc',
  '--initial-old-space-size=32',
];

/**
 * Starts a process that leads its own group and ends with this one. It mounts nothing yet.
 * `networkPrefix` is a command prefix that enters a namespace of the run's network.
 */
export function startDiskProcess(
  folder: string,
  seed: string,
  networkPrefix: readonly string[] = [],
  model: DiskModel = 'linux',
): DiskProcess {
  const main = fileURLToPath(new URL(`./disk-main${extname(import.meta.url)}`, import.meta.url));
  const namespaces = ['--mount', ...userNamespaceFlags];
  const command = [process.execPath, ...heapFlags, main] as const;
  const [file, ...args] = [...networkPrefix, 'unshare', ...namespaces, ...command] as const;
  const child = startChild(file, [...args, folder, seed, model], {
    stdio: ['ignore', 'ignore', 'pipe'],
    ipc: true,
    detached: true,
  });
  const { pid } = child;
  if (pid === undefined) throw environmentError(`no disk can be served: unshare is not installed`);
  let stderr = '';
  child.stderr!.on('data', (data: Buffer) => (stderr += data.toString()));
  const failed = (message: string) =>
    environmentError(`the disk over ${folder} failed: ${message}`);
  const exited = () => failed(`its process ended: ${stderr.trim()}`);
  const disk = connectChild<ServedDisk>(child, { failed, exited }).api;
  const prefixIn = (workingFolder: string) => inMountsOf(pid, workingFolder);
  const ended = new Promise<string>((resolve) => {
    child.once('exit', (status, signal) =>
      resolve(
        status === unmountedStatus
          ? 'it was unmounted'
          : `its process ended with ${signal ?? `exit code ${status}`} ${stderr}`.trim(),
      ),
    );
  });
  return { pid, prefix: prefixIn('.'), prefixIn, disk, ended };
}
