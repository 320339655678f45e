/** Builds the command prefixes that put a server into its namespaces. */
import type { Confinement } from '../../core/host/confinement.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { hostnameOf } from '../../core/model/node-addresses.ts';
import { roleAt } from '../../core/model/roles.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { Boot } from '../disks/machines.ts';
import type { PrivateFiles } from '../files/private-files.ts';
import type { Views } from '../files/views.ts';
import { hidingSockets } from '../user-databases/host-sockets.ts';
import { settableHostname, withHostname } from './hostname.ts';
import { underHostsFile, withGuardAsResolver } from './hosts-file.ts';
import { inBoot } from './new-boot.ts';
import { kindOfNode, viewOfNode } from './node-views.ts';
import type { NodeMemory } from './shared-memory.ts';

export interface ServerStorage {
  readonly views?: Views | undefined;
  readonly files?: PrivateFiles;
  /** Present after a power loss. */
  readonly boot?: Boot | undefined;
  /** Absent where the node shares the host's. */
  readonly memory?: NodeMemory | undefined;
}

interface ServerStart {
  /** Enters its separate network, if it has one. */
  readonly networkPrefix: readonly string[];
  readonly hostsFile: string;
  readonly temporaryFolder: string;
  /** The words of its command and the values of its environment. */
  readonly settings: readonly (string | undefined)[];
}

export function serverConfinement(
  spec: ClusterSpec,
  node: NodeId,
  { networkPrefix, hostsFile, temporaryFolder, settings }: ServerStart,
  { views, files, boot, memory }: ServerStorage,
): Confinement {
  const { workingFolder = '.' } = roleAt(spec, node);
  const root = files?.roots.get(node);
  const view = viewOfNode(spec, node);
  const hostname = settableHostname(hostnameOf(spec, node));
  const ownMemory = memory?.prefixes(workingFolder, [...(root ?? []), ...settings]);
  // Inside its mount namespace, the command takes the node's shared memory, host name and boot,
  // uses dsp's resolver (in a separate network), hides this host's database sockets, and enters
  // the node's private root.
  const mounts = underHostsFile(hostsFile, [
    ...(ownMemory?.mount ?? []),
    ...(hostname === undefined ? [] : withHostname(hostname, `${temporaryFolder}+hostname`)),
    ...(boot ? inBoot(spec, boot, `${temporaryFolder}+boot`) : []),
    ...(networkPrefix.length > 0 ? withGuardAsResolver(`${temporaryFolder}+resolv.conf`) : []),
    ...hidingSockets(spec),
    ...(root ?? []),
  ]);
  // The namespace of its memory is nested in that of the views.
  const outer = ownMemory?.enter ?? views?.namespace(workingFolder) ?? [];
  return {
    kind: kindOfNode(spec, node),
    network: [...networkPrefix, ...outer, ...(root ? files!.namespace : [])],
    mounts: [...(views && view ? views.enter(view) : []), ...mounts],
    variables: 'checked-together',
  };
}
