/**
 * Tests whether this host supports served disks, the FUSE file systems on which servers get disk
 * faults. The test, called a trial here, mounts such a file system in a new mount namespace.
 */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  isPrivileged,
  userNamespaceFlags,
  whyUnprivileged,
} from '../../../core/host/privileges.ts';
import { startChild } from '../../../core/host/processes.ts';
import { namespaceFailure } from '../../network/namespace-failure.ts';
import { mountOptions } from './mount.ts';

export interface TrialLimits {
  /** Ends the trial, which then throws the signal's reason. */
  readonly signal?: AbortSignal;
  readonly msMax?: number;
}

/**
 * Mounts one file system over each of its arguments, and prints `mounted` or `failed`.
 *
 * No process serves that file system, so any access to it blocks forever. It is therefore mounted
 * where no program or library is searched for, and the script does not wait for `mount`, which may
 * access what it has mounted. The second `/dev` exists only in this mount namespace.
 */
const trialScript = `
  exec 3<>/dev/fuse
  mount --internal-only -t tmpfs dsp /dev && mkdir "$@" && : >/dev/null || exit
  for folder; do
    { mount --internal-only -t fuse -o ${mountOptions} dsp "$folder" || echo failed; } &
    until grep -q " $folder .* - fuse dsp " /proc/self/mountinfo; do sleep 0.02; done
  done
  echo mounted
`;

/** Runs its arguments, and kills its own process group when its input ends, also if dsp dies. */
const guardScript = `
  exec 3<&0
  { read -r _ <&3; kill -s KILL 0; } &
  "$@" || echo failed
`;

/**
 * How long to wait for the trial's processes to end. One that waits in the kernel may outlast even
 * SIGKILL.
 */
const endMsMax = 2000;

/** Why the disks of servers in containers cannot have faults here; undefined if they can. */
export async function noDisksInContainers(limits: TrialLimits = {}): Promise<string | undefined> {
  if (process.platform === 'linux' && !isPrivileged) return whyUnprivileged;
  // Containers also need one FUSE connection to be mountable twice, which the second trial tests.
  return (
    (await noServedDisks(limits)) ??
    ((await whyNotMounted(['/dev/first', '/dev/second'], limits)) &&
      'sharing a disk with them needs Linux 5.15')
  );
}

/** Why the disks of servers cannot have faults here; undefined if they can. */
export async function noServedDisks(limits: TrialLimits = {}): Promise<string | undefined> {
  if (process.platform !== 'linux') return 'only Linux lets a process have a separate disk';
  const why = await whyNotMounted(['/dev/first'], limits);
  return why && `a disk cannot be mounted here with /dev/fuse (${why})`;
}

/** Runs the trial for these folders. Returns why it failed, or undefined on success. */
async function whyNotMounted(
  folders: readonly string[],
  { signal, msMax = 20_000 }: TrialLimits,
): Promise<string | undefined> {
  signal?.throwIfAborted();
  const command = [
    'unshare',
    '--mount',
    ...userNamespaceFlags,
    'sh',
    '-c',
    trialScript,
    'sh',
    ...folders,
  ];
  const child = startChild('/bin/sh', ['-c', guardScript, 'sh', ...command], { detached: true });
  let stderr = '';
  child.stderr!.on('data', (data: Buffer) => (stderr += data.toString()));
  const closed = new Promise((resolve) => child.on('close', resolve));
  const outcome = await Promise.race([
    once(child.stdout!, 'data').then(([data]) => String(data).trim()),
    once(child, 'error').then(([error]) => void (stderr += String(error))),
    closed.then(() => 'failed'),
    sleep(msMax, 'late', { ref: false, ...(signal && { signal }) }).catch(() => 'aborted'),
  ]);
  // Closing its input makes the guard script kill the whole trial.
  child.stdin!.destroy();
  await Promise.race([closed, sleep(endMsMax, undefined, { ref: false })]);
  child.stdout!.destroy();
  child.stderr!.destroy();
  child.unref();
  signal?.throwIfAborted();
  if (outcome === 'mounted') return undefined;
  if (outcome === 'late') return `mounting one did not end within ${msMax / 1000} s`;
  return (
    namespaceFailure({ stderr: stderr.replaceAll(/\n\s+dmesg\(1\).*/g, '') }) ||
    'mounting one failed without a message'
  );
}
