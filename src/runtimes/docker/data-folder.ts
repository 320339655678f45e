/**
 * Finds out in which folder of its container a server keeps its data. That folder is on the node's
 * disk: it has the disk's faults, and `kill.disk=empty` empties it.
 */
import { usageError } from '../../core/errors.ts';
import { nameOfRole } from '../../core/model/roles.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import { needServedDisks } from '../disks/served/disks-of-servers.ts';
import { type LaunchSpec, launchSpec, trialPlacement } from '../launch-spec.ts';

/** The default `dataFolder` of servers, and the data folder of dsp's own nodes. */
export const defaultDataFolder = '/data';

/** Where a server finds its `containerTemporaryFolder`. */
export const containerTemporaryFolder = '/tmp/dsp';

/**
 * Returns the role's `dataFolder` if it has one. Otherwise infers the folder from the paths in the
 * command and environment, and from `declared`, the image's VOLUMEs. Throws a usage error if the
 * run depends on the folder and it is ambiguous.
 */
export function dataFolderIn(spec: ClusterSpec, role: string, declared: readonly string[]): string {
  const { module, dataFolder } = spec.system.roles[role]!;
  if (module !== undefined || dataFolder !== undefined) return dataFolder ?? defaultDataFolder;
  // Work out how the role's first node would be launched, with placeholder addresses.
  const node = spec.topology.roles.find(({ name }) => name === role)!.nodes[0]!;
  const placement = {
    ...trialPlacement(spec, node, 'docker', defaultDataFolder),
    temporaryFolder: containerTemporaryFolder,
  };
  const launched = launchSpec(spec, node, placement);
  // Volumes that the role mounts itself are shared between nodes, and so are not candidates.
  const volumes = declared.filter((folder) => !launched.container.volumes?.[folder]);
  const paths = pathsIn(launched);
  // The candidates that the command or environment mentions.
  const mentioned = [defaultDataFolder, ...volumes].filter((folder) =>
    paths.some((path) => `${path}/`.startsWith(`${folder}/`)),
  );
  // In order of preference. The first list with exactly one folder decides.
  const choices = [
    // A volume in the default folder hides that part of it.
    mentioned.filter((folder) => folder.startsWith(`${defaultDataFolder}/`)),
    mentioned.filter((folder) => folder === defaultDataFolder),
    mentioned,
    volumes,
  ];
  const [found] = choices.find((folders) => new Set(folders).size === 1) ?? [];
  if (found !== undefined) return found;
  // The folder is unknown. The default will do, unless the run depends on the right one.
  // In a system with several roles, most roles other than the database keep no data.
  if (spec.system.plannedRoles !== undefined && volumes.length === 0) return defaultDataFolder;
  // The folder matters for disk faults, for emptying the disk, and for an upgrade, because the new
  // container gets only the volume of the data folder.
  const needsExactFolder =
    spec.options['kill.disk'] === 'empty' || spec.needs.includes('nodes.upgrade');
  const dependsOnFolder = needServedDisks(spec) || (needsExactFolder && volumes.length > 0);
  if (!dependsOnFolder) return defaultDataFolder;
  const name = nameOfRole(spec.system, role);
  const why =
    volumes.length === 0
      ? 'its image declares no VOLUME'
      : `its image declares several VOLUMEs, ${volumes.join(' and ')}`;
  throw usageError(
    `it is unknown in which folder of its container ${name} keeps its data: ${why}`,
    `name it in the definition of ${name}, as in dataFolder: '${volumes[0] ?? '/var/lib/my-kv'}'`,
  );
}

/** The absolute paths in the command and environment of a node: `/data` in `--dir=/data`. */
function pathsIn({ command = [], environment, container }: LaunchSpec): readonly string[] {
  return [...command, ...(container.command ?? []), ...Object.values(environment)]
    .flatMap((text) => text.split(/[\s=:,;'"]+/))
    .map((word) => word.replace(/^-\w/, ''))
    .filter((word) => word.startsWith('/'));
}
