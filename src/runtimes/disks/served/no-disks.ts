/** Whether a process can mount a file system of its own (FUSE) here, found out by trying it. */
import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { namespaceFailure } from '../../network/namespace-failure.ts';
import { mountOptions } from './mount.ts';

const mountOver = `mount --internal-only -t fuse -o ${mountOptions} dsp`;

/** `$1` is a folder that exists. Nothing answers the mounted file system, which ends at once. */
const script = `exec 3<>/dev/fuse && ${mountOver} "$1"`;

/** Mounts the same file system twice, which needs Linux 5.15. */
const sharingScript = `${script} && ${mountOver} /proc`;

/** Why the disks of servers in containers cannot have faults here; undefined if they can. */
export const noDisksInContainers = (): string | undefined =>
  process.platform === 'linux' && process.getuid?.() !== 0
    ? 'dsp does not run as root'
    : (noServedDisks() ??
      (noServedDisks(sharingScript) && 'sharing a disk with them needs Linux 5.15'));

/** Why the disks of servers cannot have faults here; undefined if they can. */
export function noServedDisks(trial = script): string | undefined {
  if (process.platform !== 'linux') return 'only Linux lets a process have a disk of its own';
  const asRoot = process.getuid?.() === 0 ? [] : ['--map-root-user'];
  const tried = spawnSync('unshare', ['--mount', ...asRoot, 'sh', '-c', trial, 'sh', tmpdir()], {
    encoding: 'utf8',
  });
  if (tried.status === 0) return undefined;
  return `a disk cannot be mounted here with /dev/fuse (${namespaceFailure(tried)})`;
}
