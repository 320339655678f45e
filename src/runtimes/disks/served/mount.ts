/**
 * Mounts a served disk, the FUSE file system that simulates a node's disk, over a folder in the
 * mount namespace of this process.
 */
import { spawn } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { environmentError } from '../../../core/errors.ts';
import { liftDirtyLimit } from './dirty-limit.ts';
import { plainFolder } from './images/plain-folder.ts';

export interface Mount {
  /** Flushes the operating system's cache to the disk, and unmounts it. */
  unmount(): Promise<void>;
  /** Unmounts the disk and discards the operating system's cache. */
  abandon(): Promise<void>;
  /** Mounts the disk over the same folder in the mount namespace of another process, too. */
  mountFor(pid: number): Promise<void>;
  /** Undoes `mountFor`. Mounts that were cloned from that one remain. */
  unmountFor(pid: number): Promise<void>;
}

/** The device is file descriptor 3. Users and permissions work as on other file systems. */
export const mountOptions =
  'fd=3,rootmode=40000,user_id=0,group_id=0,allow_other,default_permissions';

/** How long to wait for an unmount. A process that has left its node may still use the disk. */
const releaseMsMax = 5000;

/** The exit status of a disk's process whose disk was unmounted by something else. */
export const unmountedStatus = 69;

/** `serve` is the request loop. `onLost` is called if something else ends the mount. */
export async function mount(
  folder: string,
  serve: (device: number) => Promise<void>,
  onLost?: () => void,
): Promise<Mount> {
  const device = openSync('/dev/fuse', 'r+');
  // The request loop starts first, because mounting may request the folder's attributes.
  const unmounted = serve(device).finally(() => closeSync(device));
  const mountArguments = ['-t', 'fuse', '-o', mountOptions, 'dsp', folder];
  await run(device, 'mount', '--internal-only', ...mountArguments);
  await liftDirtyLimit(folder);
  let isEnding = false;
  void unmounted.then(() => isEnding || onLost?.());
  const end = async (...options: readonly string[]): Promise<void> => {
    isEnding = true;
    await run('ignore', 'umount', '--internal-only', '--no-canonicalize', ...options, folder);
    await Promise.race([unmounted, sleep(releaseMsMax, undefined, { ref: false })]);
  };
  return {
    async unmount() {
      // If another namespace still uses the disk, unmounting it here flushes nothing, so sync
      // first. An injected disk error must not fail this call.
      await run('ignore', 'sync', '--file-system', folder).catch(() => {});
      await end('--lazy');
    },
    abandon: () => end('--lazy', '--force'),
    mountFor: (pid) => run(device, 'mount', ...inNamespaceOf(pid), ...mountArguments),
    unmountFor: (pid) => run('ignore', 'umount', ...inNamespaceOf(pid), '--lazy', folder),
  };
}

const inNamespaceOf = (pid: number) => ['--internal-only', '--namespace', `/proc/${pid}/ns/mnt`];

/** Mounts the folder's `plainFolder` over it. */
export async function mountPlain(folder: string): Promise<Mount> {
  const bind = ['--bind', join(folder, plainFolder), folder];
  const unmount = (): Promise<void> => run('ignore', 'umount', '--internal-only', '--lazy', folder);
  await run('ignore', 'mount', '--internal-only', ...bind);
  return {
    unmount,
    abandon: unmount,
    mountFor: (pid) => run('ignore', 'mount', ...inNamespaceOf(pid), ...bind),
    unmountFor: (pid) => run('ignore', 'umount', ...inNamespaceOf(pid), '--lazy', folder),
  };
}

/** Whether this text of a `mountinfo` file has a served disk, or the folder that replaces one. */
export const showsDisk = (mounts: string): boolean =>
  mounts.includes(' - fuse dsp ') || mounts.includes(`/${plainFolder}`);

/** Unmounts a served disk that was left over this folder, if there is one. */
export async function unmountFrom(folder: string): Promise<void> {
  if (process.platform !== 'linux') return;
  const mounts = readFileSync('/proc/self/mountinfo', 'utf8').split('\n');
  // The fifth field of a line is the mount point.
  if (mounts.some((line) => line.split(' ')[4] === folder && showsDisk(line)))
    await run('ignore', 'umount', '--internal-only', '--no-canonicalize', '--lazy', folder);
}

/** Runs a program with one more file descriptor, number 3. */
function run(
  descriptor3: number | 'ignore',
  program: string,
  ...args: readonly string[]
): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, { stdio: ['ignore', 'ignore', 'pipe', descriptor3] });
    let errors = '';
    child.stderr!.on('data', (data: Buffer) => (errors += data.toString()));
    child.on('error', reject);
    child.on('close', (status) =>
      status === 0 ? resolve() : reject(environmentError(errors.trim() || `${program} failed`)),
    );
  });
}
