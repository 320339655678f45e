/** Decides which servers see this host's files through a view, and which of them share one. */
import { hasPrivateFiles, type ProgramKind } from '../../core/host/program-kinds.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { outsideSockets } from '../../core/model/outside.ts';
import { roleAt } from '../../core/model/roles.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import { rawPathOf } from '../../store/raw-logs.ts';
import { openViewsOrWarn, realFilesText, type Views } from '../files/views.ts';
import type { Supervisor } from '../supervisor/supervisor.ts';

export function kindOfNode(spec: ClusterSpec, node: NodeId): ProgramKind {
  const { service, mounts } = roleAt(spec, node);
  return service && mounts ? 'imageStandIn' : 'node';
}

/**
 * The name of the node's view, if it has one. A stand-in has its own, like a container. The other
 * nodes of a cluster share one, as they would share the host.
 */
export function viewOfNode(spec: ClusterSpec, node: NodeId): string | undefined {
  const { external, usesRealFiles } = roleAt(spec, node);
  const kind = kindOfNode(spec, node);
  if (external || usesRealFiles || !hasPrivateFiles(kind, spec.sharesHost)) return undefined;
  return kind === 'imageStandIn' ? `node ${node}` : 'cluster';
}

/**
 * Undefined if no node needs a view, or this host has none. `networkPrefix` enters the run's
 * network, whose user namespace must contain the others.
 */
export async function openNodeViews(
  spec: ClusterSpec,
  supervisor: Supervisor,
  networkPrefix: readonly string[],
  whyNoMounts: string | undefined,
): Promise<Views | undefined> {
  const nodes = spec.topology.nodes.filter((node) => viewOfNode(spec, node) !== undefined);
  if (nodes.length === 0) return undefined;
  const owner = 'the nodes';
  if (whyNoMounts !== undefined) return void spec.warn?.(realFilesText(owner, whyNoMounts));
  return openViewsOrWarn(
    {
      owner,
      names: [...new Set(nodes.map((node) => viewOfNode(spec, node)!))],
      workingFolders: nodes.map((node) => roleAt(spec, node).workingFolder ?? '.'),
      real: [spec.runFolder, rawPathOf(spec.runFolder), ...outsideSockets(spec.system.outside)],
      outer: networkPrefix,
      isForImage: nodes.some((node) => kindOfNode(spec, node) === 'imageStandIn'),
    },
    supervisor,
    spec.warn,
  );
}
