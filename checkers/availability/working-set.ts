/**
 * Finds a set of nodes that, despite the faults, could certainly serve clients together.
 *
 * A majority of all nodes says nothing about a system with roles: three instances of five nodes
 * serve no client while the only database is down. So each role must be able to do its part:
 *
 * - A replicated role needs a connected majority.
 * - Any other role behind the service needs all its nodes. They may be shards.
 * - Instances that serve clients need a majority too, as they may form a cluster on their client
 *   port. If they cannot reach each other, one is enough.
 *
 * The history does not say which roles a request needs, so all count, a cache or a worker too.
 */
import { clientsHost } from '../../src/core/model/ids.ts';
import { affectedBy, connectedMajority } from './connected-majority.ts';
import type { FaultImpact } from './disturbances.ts';
import type { RecordedRole } from './roles.ts';

/** Returns the nodes in role order, or undefined. It may miss a set, but never invents one. */
export function workingSet(
  roles: readonly RecordedRole[],
  disturbances: readonly Pick<FaultImpact, 'touched'>[],
): readonly string[] | undefined {
  const affected = affectedBy(disturbances);
  if (affected === undefined) return undefined;
  const { touched, isCut } = affected;
  const chosen: string[] = [];
  // Roles that serve clients come last, because some of their nodes may be cut off from the rest.
  for (const role of roles.toSorted((a, b) => Number(a.servesClients) - Number(b.servesClients))) {
    const isOut = (node: string): boolean =>
      touched.has(node) || [clientsHost, ...chosen].some((other) => isCut(node, other));
    const part = workingNodesOf(role, role.nodes.filter(isOut), touched);
    if (part === undefined) return undefined;
    chosen.push(...part);
  }
  return roles.flatMap(({ nodes }) => nodes.filter((node) => chosen.includes(node)));
}

/** Returns the nodes with which the role can do its part, or undefined if too few are left. */
function workingNodesOf(
  role: RecordedRole,
  unusableNodes: readonly string[],
  touched: ReadonlySet<string>,
): readonly string[] | undefined {
  if (role.hasPeers && (role.replicated || role.servesClients))
    return connectedMajority(role.nodes, [{ touched: new Set([...touched, ...unusableNodes]) }]);
  const remaining = role.nodes.filter((node) => !unusableNodes.includes(node));
  return remaining.length >= (role.servesClients ? 1 : role.nodes.length) ? remaining : undefined;
}
