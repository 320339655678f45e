/** Finds the processes of containers among those of this host. */
import { readFileSync } from 'node:fs';
import { NoSeparateNetworks } from '../network/namespaces/no-separate-networks.ts';
import type { RunningContainer } from './container.ts';

/**
 * The container's first process. Throws where this process cannot see it, because it runs in a
 * container or the daemon in a virtual machine.
 */
export async function pidOf({ container }: RunningContainer): Promise<number> {
  const { State } = await container.inspect();
  if (!State.Running || isOfContainer(State.Pid, container.id)) return State.Pid;
  const why = 'the processes of containers cannot be seen from here';
  throw new NoSeparateNetworks(
    `containers get neither separate networks nor clock skew: ${why}`,
    'run dsp on the host of the Docker daemon, or without --network own and --nemesis clock',
    why,
  );
}

/** Docker mounts files of its own into each container, from a folder named after it. */
function isOfContainer(pid: number, id: string): boolean {
  try {
    return readFileSync(`/proc/${pid}/mountinfo`, 'utf8').includes(id);
  } catch {
    return false;
  }
}
