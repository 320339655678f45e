/** Finds the faults that cannot be injected with a given Docker daemon, each with the reason. */
import { existsSync } from 'node:fs';
import { environmentError } from '../../core/errors.ts';
import { usesEnv } from '../../core/model/roles.ts';
import type { ClusterSpec, Unavailable } from '../../core/seams/runtime.ts';
import { hostCapabilities } from '../capabilities.ts';
import { needServedDisks } from '../disks/served/disks-of-servers.ts';
import { noDisksInContainers } from '../disks/served/no-disks.ts';
import { unavailableClocks } from '../optional-faults.ts';
import type { Docker } from './daemon.ts';
import type { DaemonTraits } from './docker-run.ts';

/** Only Podman reports `Rootless`. */
interface DaemonInfo {
  readonly CgroupDriver?: string;
  readonly CgroupVersion?: string;
  readonly Rootless?: boolean;
  readonly DockerRootDir: string;
}

/** The faults that servers cannot have if dsp cannot see their containers' processes. */
export const withHiddenProcesses: Unavailable = Object.fromEntries(
  hostCapabilities.map((need) => [
    need,
    "the clocks and disks of servers cannot have faults, because dsp does not run on the daemon's host",
  ]),
);

/**
 * The faults that are unavailable according to the daemon's own report, for commands that start no
 * container.
 */
export async function reportedUnavailable(docker: Docker): Promise<Unavailable> {
  const { CgroupDriver, CgroupVersion, Rootless } = (await docker.info()) as DaemonInfo;
  if (CgroupDriver !== 'none' && !(Rootless === true && CgroupVersion === '1')) return {};
  return {
    'nodes.pause':
      'this daemon cannot pause containers: a rootless one needs cgroup v2 and systemd',
  };
}

/**
 * Returns the unavailable faults with their reasons, from the traits that a probe container found.
 * Faults that the run does not need may go unchecked.
 */
export async function unavailableFaults(
  docker: Docker,
  { pauseError, showsProcesses }: DaemonTraits,
  spec: ClusterSpec,
  signal: AbortSignal,
): Promise<Unavailable> {
  const unavailable: Record<string, string> = {};
  if (pauseError !== undefined)
    unavailable['nodes.pause'] =
      (await reportedUnavailable(docker))['nodes.pause'] ??
      `this daemon cannot pause containers: ${pauseError}`;
  // dsp's own demo programs (`usesEnv`) get clock and disk faults with any daemon. Third-party
  // servers need dsp to see their processes.
  if (usesEnv(spec.system)) return unavailable;
  if (!showsProcesses) return { ...unavailable, ...withHiddenProcesses };
  const noDisks = needServedDisks(spec)
    ? ((await noDisksInContainers({ signal })) ?? (await whyNoVolumes(docker)))
    : undefined;
  if (noDisks !== undefined)
    for (const need of hostCapabilities.filter((each) => each.startsWith('disks.')))
      unavailable[need] = `the disks of containers cannot have faults here: ${noDisks}`;
  return { ...unavailable, ...(await unavailableClocks(spec, 'containers')) };
}

/** A disk is mounted over its volume, in the daemon's data folder. */
async function whyNoVolumes(docker: Docker): Promise<string | undefined> {
  const { DockerRootDir } = (await docker.info()) as DaemonInfo;
  return existsSync(DockerRootDir)
    ? undefined
    : 'the daemon does not share the mounts of its volumes with dsp; --runtime process needs none';
}

/** Throws an environment error that names the first nemesis which cannot work. */
export function refuseUnavailable(
  { requiredFaults = [] }: ClusterSpec,
  unavailable: Unavailable,
): void {
  for (const { family, needs } of requiredFaults) {
    const why = needs.map((need) => unavailable[need]).find((each) => each !== undefined);
    if (why !== undefined)
      throw environmentError(
        `--nemesis ${family}: ${why}`,
        `leave out ${family}, or run dsp as root on the host of a rootful daemon; see docs/guides/docker.md`,
      );
  }
}
