/** Whether servers, as processes and in containers, can have disks with faults. */
import { noDisksInContainers, noServedDisks } from '../runtimes/disks/served/no-disks.ts';
import type { Probe } from './doctor.ts';

export const probeServedDisks: Probe = async () => {
  const why = noServedDisks();
  if (why !== undefined)
    return {
      status: 'warn',
      description: `${why}; needed for faults of servers' disks`,
      remedy: 'run dsp as root, in a container with --device /dev/fuse --cap-add SYS_ADMIN',
    };
  const whyProcessesOnly = noDisksInContainers();
  const description = 'power failures and bad disks of any server, by /dev/fuse';
  return {
    status: 'ok',
    description:
      whyProcessesOnly === undefined
        ? description
        : `${description}; not in containers, because ${whyProcessesOnly}`,
  };
};
