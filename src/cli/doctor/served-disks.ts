/**
 * The `dsp doctor` check of whether disk faults work for servers, as processes and in containers.
 * They need a disk that dsp serves through FUSE. Each `no…` function returns the reason why a
 * feature is unavailable, or undefined if it works.
 */
import { noDisksInContainers, noServedDisks } from '../../runtimes/disks/served/no-disks.ts';
import { noPageHolder } from '../../runtimes/disks/served/page-holder.ts';
import type { DoctorProbe } from './probe.ts';

export const probeServedDisks: DoctorProbe = async () => {
  const why = await noServedDisks();
  if (why !== undefined)
    return {
      status: 'warn',
      unavailableIn: ['process', 'docker'],
      description: `${why}; needed for disk faults on servers`,
      remedy: 'run dsp as root, or through dsp container',
    };
  const whyProcessesOnly = await noDisksInContainers();
  const limits = whyProcessesOnly === undefined ? {} : { unavailableIn: ['docker'] as const };
  const whySyncUnseen = noPageHolder();
  if (whySyncUnseen !== undefined)
    return {
      status: 'warn',
      description: `servers' disks do not notice sync and syncfs, because ${whySyncUnseen}; power-loss loses what only they have synced`,
      remedy: 'install perl, on x64 or arm64',
      ...limits,
    };
  const description = 'power loss and disk faults for any server, through /dev/fuse';
  return {
    status: 'ok',
    ...limits,
    description:
      whyProcessesOnly === undefined
        ? description
        : `${description}; not in containers, because ${whyProcessesOnly}`,
  };
};
