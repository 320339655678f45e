/** Gives a process the `boot_id` and the monotonic clock of a machine that has restarted. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runSync } from '../../core/host/processes.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { Boot } from '../disks/machines.ts';
import { underHostsFile } from './hosts-file.ts';

/** The uptime at which the node starts. */
const bootSeconds = 10;

/**
 * A user namespace may mount a `/proc` of its own only while one is visible that nothing covers,
 * so a copy is kept in `$0`. See `mount_too_revealing` in the kernel's fs/namespace.c.
 */
const script =
  'mount --rbind /proc "$0/proc" && mount --bind "$0/boot_id" /proc/sys/kernel/random/boot_id && exec "$@"';

/** A prefix for a command under `underHostsFile`. `folder` is created for its files. */
export function inBoot(spec: ClusterSpec, { id, seconds }: Boot, folder: string): string[] {
  mkdirSync(join(folder, 'proc'), { recursive: true });
  writeFileSync(join(folder, 'boot_id'), `${id}\n`);
  const clock = whyNoNewClock(spec) === undefined ? withClockFrom(seconds - bootSeconds) : [];
  return ['sh', '-c', script, folder, ...clock];
}

const withClockFrom = (seconds: number): string[] => [
  'unshare',
  '--time',
  `--monotonic=${-seconds}`,
  `--boottime=${-seconds}`,
];

let hasTimeNamespaces: boolean | undefined;

export function whyNoNewClock({ sharesMonotonicClock }: ClusterSpec): string | undefined {
  if (sharesMonotonicClock)
    return 'the monotonic clock is not reset, because a scenario may let clocks drift';
  hasTimeNamespaces ??= entersTimeNamespace();
  return hasTimeNamespaces
    ? undefined
    : "the monotonic clock is not reset, because this host's time namespaces cannot reset it";
}

/** Older kernels move only the children of a process into its new namespace. */
function entersTimeNamespace(): boolean {
  const links = ['time', 'time_for_children'].map((name) => `/proc/self/ns/${name}`);
  const [file, ...args] = underHostsFile('/dev/null', [...withClockFrom(1), 'readlink', ...links]);
  const { exitCode, stdout } = runSync(file!, args);
  return exitCode === 0 && new Set(stdout.trim().split('\n')).size === 1;
}
