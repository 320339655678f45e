/** Finds the processes of containers among those of this host. */
import { readFileSync } from 'node:fs';
import { NoSeparateNetworks } from '../network/namespaces/no-separate-networks.ts';
import type { RunningContainer } from './container.ts';

/**
 * Returns the pid of the container's main process. Throws if that process is not visible, because
 * dsp runs in a container or the daemon runs in a virtual machine.
 */
export async function pidOf(running: RunningContainer): Promise<number> {
  const pid = await visiblePidOf(running);
  if (pid !== undefined) return pid;
  throw hiddenProcesses();
}

/**
 * Like `pidOf`, but undefined where that throws. The pid of a container that has ended is not
 * checked.
 */
export async function visiblePidOf({
  container,
}: Pick<RunningContainer, 'container'>): Promise<number | undefined> {
  const { State } = await container.inspect();
  return !State.Running || isOfContainer(State.Pid, container.id) ? State.Pid : undefined;
}

export function hiddenProcesses(): NoSeparateNetworks {
  const why = 'the processes of containers cannot be seen from here';
  return new NoSeparateNetworks(
    `containers get neither separate networks nor clock skew: ${why}`,
    'run dsp on the host of the Docker daemon, or without --network own and --nemesis clock',
    why,
  );
}

/**
 * Whether the process with this pid on this host belongs to the container. Docker mounts some files
 * into each container from a folder named after its id, so the id appears among the process's
 * mounts.
 */
function isOfContainer(pid: number, id: string): boolean {
  try {
    return readFileSync(`/proc/${pid}/mountinfo`, 'utf8').includes(id);
  } catch {
    return false;
  }
}
