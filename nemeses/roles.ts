/**
 * A cluster as a nemesis sees it: only the nodes and links that allow faults, or only one role.
 * Code about majorities and leaders gets the nodes of one role, and needs no case for the others.
 */
import { clientsHost, type HostId, type Link, type NodeId } from '../src/core/model/ids.ts';
import type { Cluster, LinkFaultKind } from '../src/core/seams/runtime.ts';
import { faultNodes, roleOf, type RoleNodes } from '../src/core/model/topology.ts';

/** The cluster with only the nodes of this role; the whole cluster for no role. */
export function restrict(cluster: Cluster, role: string | undefined): Cluster {
  if (role === undefined) return cluster;
  const ids = cluster.nodes.ids.filter((node) => roleOf(cluster.topology, node)?.name === role);
  return { ...cluster, nodes: { ...cluster.nodes, ids } };
}

/** Whether its nodes form a cluster, which may have a leader and a quorum. */
export const isReplicated = ({ replicated, nodes }: RoleNodes): boolean =>
  replicated === true && nodes.length > 1;

export function strikableNodes({ nodes, topology }: Cluster): readonly NodeId[] {
  const allowed = faultNodes(topology);
  return nodes.ids.filter((node) => allowed.includes(node));
}

/**
 * The links whose two ends allow faults. The clients' link to a role that serves none, such as a
 * database, carries only the queries of checks, which a fault must not break.
 */
export function strikableLinks({ links, topology }: Cluster): readonly Link[] {
  const allowed: ReadonlySet<HostId> = new Set(faultNodes(topology));
  const isSender = ({ from, to }: Link): boolean =>
    from === clientsHost ? roleOf(topology, to)!.servesClients : allowed.has(from);
  const isReceiver = ({ to }: Link): boolean =>
    allowed.has(to) || roleOf(topology, to)!.linkFaults === true;
  return links.all.filter((link) => isReceiver(link) && isSender(link));
}

/**
 * Those of the links that lead from a role to one that it has used. A single link is not enough to
 * ask: an instance turns to `db-2` only when its link to `db-1` has a fault.
 */
export async function linksInUse(
  cluster: Cluster,
  links: readonly Link[],
  kind: LinkFaultKind,
): Promise<readonly Link[]> {
  const nameOf = (host: HostId): string => roleOf(cluster.topology, host)?.name ?? '';
  const routeOf = ({ from, to }: Link): string => `${nameOf(from)} ${nameOf(to)}`;
  const wanted = new Set(links.map(routeOf));
  const used = new Set<string>();
  for (const link of cluster.links.all) {
    const route = routeOf(link);
    if (wanted.has(route) && !used.has(route) && (await cluster.links.wasUsed(link, kind)))
      used.add(route);
  }
  return links.filter((link) => used.has(routeOf(link)));
}
