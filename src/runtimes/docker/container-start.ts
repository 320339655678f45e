/** Describes the start of a server's container, without what only a run provides. */
import { failpointsVariable, outputVariable } from '../../assert/protocol.ts';
import type { ContainerSettings } from '../../core/seams/role.ts';
import { volumePathOf } from '../disks/further-volumes.ts';
import type { NodeStart, StartMount } from '../disks/node-start.ts';
import type { ContainerSpec } from './container-spec.ts';
import { containerTemporaryFolder } from './data-folder.ts';

interface Placement {
  readonly hostname: string;
  readonly dataFolder: string;
  /** The other volumes on the node's disk. */
  readonly further: readonly string[];
}

export function containerStartOf(
  settings: ContainerSpec & Pick<ContainerSettings, 'copies' | 'volumes'>,
  { hostname, dataFolder, further }: Placement,
): NodeStart {
  const { image, command, user, files = {}, copies = {}, volumes = {} } = settings;
  const ofHost = (content: 'copy' | 'read-only', sources: typeof files): StartMount[] =>
    Object.entries(sources).map(([target, source]) => ({ target, content, source }));
  const mounts: StartMount[] = [
    { target: dataFolder, content: 'disk', path: '' },
    ...further.map((target) => ({ target, content: 'disk' as const, path: volumePathOf(target) })),
    ...ofHost('read-only', files),
    ...ofHost('copy', copies),
    ...Object.keys(volumes).map((target) => ({ target, content: 'foreign' as const })),
  ];
  const variables = Object.entries(settings.environment ?? {}).filter(
    ([name]) => name !== outputVariable && name !== failpointsVariable,
  );
  return {
    command: command ?? settings.arguments ?? [],
    environment: Object.fromEntries(variables),
    workingFolder: settings.workingFolder,
    dataFolder,
    temporaryFolder: containerTemporaryFolder,
    mounts,
    container: { image, hostname, user, entrypoint: command ? [] : settings.entrypoint },
  };
}
