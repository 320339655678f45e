/**
 * Narrows a cluster for a nemesis: to the nodes and links that allow faults, or to one role. Code
 * that deals with majorities and leaders then sees one role only, and can ignore the others.
 */
import { clientsHost, type HostId, type Link, type NodeId } from '../src/core/model/ids.ts';
import type { Cluster, LinkFaultKind } from '../src/core/seams/runtime.ts';
import { faultNodes, roleOf, type RoleNodes } from '../src/core/model/topology.ts';
import { declaredRolesIn } from '../src/core/model/seen-traffic.ts';

/** The cluster with only the nodes of this role, or the whole cluster if `role` is undefined. */
export function restrictToRole(cluster: Cluster, role: string | undefined): Cluster {
  if (role === undefined) return cluster;
  const names = new Set<string | undefined>(declaredRolesIn(role));
  const ids = cluster.nodes.ids.filter((node) => names.has(roleOf(cluster.topology, node)?.name));
  return { ...cluster, nodes: { ...cluster.nodes, ids } };
}

/** Whether the role's nodes form a cluster, which may have a leader and a quorum. */
export const isReplicated = ({ replicated, nodes }: RoleNodes): boolean =>
  replicated === true && nodes.length > 1;

/** The nodes that faults may target. */
export function faultableNodes({ nodes, topology }: Cluster): readonly NodeId[] {
  const allowed = faultNodes(topology);
  return nodes.ids.filter((node) => allowed.includes(node));
}

/**
 * The links whose two ends allow faults. The clients' link to a role that serves none, such as a
 * database, carries only the queries of checks, which a fault must not break.
 */
export function faultableLinks({ links, topology }: Cluster): readonly Link[] {
  const allowed: ReadonlySet<HostId> = new Set(faultNodes(topology));
  const isSender = ({ from, to }: Link): boolean =>
    from === clientsHost ? roleOf(topology, to)!.servesClients : allowed.has(from);
  const isReceiver = ({ to }: Link): boolean =>
    allowed.has(to) || roleOf(topology, to)!.linkFaults === true;
  return links.all.filter((link) => isReceiver(link) && isSender(link));
}

/**
 * Filters `links` to those whose route is in use. A route is a pair of roles, sender and receiver,
 * and is in use if any of its links has carried traffic.
 *
 * Checking each link alone is not enough: an instance connects to `db-2` only when its link to
 * `db-1` has a fault.
 */
export async function linksInUse(
  cluster: Cluster,
  links: readonly Link[],
  kind: LinkFaultKind,
): Promise<readonly Link[]> {
  const roleNameOf = (host: HostId): string => roleOf(cluster.topology, host)?.name ?? '';
  const routeOf = ({ from, to }: Link): string => `${roleNameOf(from)} ${roleNameOf(to)}`;
  const wanted = new Set(links.map(routeOf));
  const used = new Set<string>();
  for (const link of cluster.links.all) {
    const route = routeOf(link);
    if (wanted.has(route) && !used.has(route) && (await cluster.links.wasUsed(link, kind)))
      used.add(route);
  }
  return links.filter((link) => used.has(routeOf(link)));
}
