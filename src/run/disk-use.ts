/** Reads back which nodes keep data. */
import type { NodeId } from '../core/model/ids.ts';
import type { Cluster } from '../core/seams/runtime.ts';

/** A disk with faults can tell data from the files that a server writes while it starts. */
export async function usesDisk({ disks, dataFiles }: Cluster, node: NodeId): Promise<boolean> {
  return disks ? (await disks.activity(node)).isUsed : (await dataFiles!(node)).length > 0;
}

/**
 * The nodes that hold the system's data, after some load: those that have written to their disks,
 * or else the replicas that keep it in memory. Undefined if any node may.
 */
export async function nodesWithData(cluster: Cluster): Promise<readonly NodeId[] | undefined> {
  const roles = cluster.topology.roles.filter(({ job }) => !job);
  if (roles.length === 1) return undefined;
  const canLook = (cluster.disks ?? cluster.dataFiles) !== undefined;
  const holders: NodeId[] = [];
  for (const { nodes, external } of roles)
    for (const node of nodes)
      if (external || (canLook && (await usesDisk(cluster, node)))) holders.push(node);
  const replicas = roles.flatMap(({ nodes, replicated }) => (replicated ? nodes : []));
  return [holders, replicas].find(({ length }) => length > 0);
}
