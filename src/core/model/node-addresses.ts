/** The names and addresses at which a system's own configuration expects its nodes. */
import type { Role } from '../seams/role.ts';
import type { TransportProtocol } from '../seams/traffic.ts';
import type { NodeId } from './ids.ts';
import { clientPortsOf, type Deployment, memberAt, roleAt } from './roles.ts';

/** The name that the node has for itself. */
export const hostnameOf = (deployment: Deployment, node: NodeId): string =>
  memberAt(deployment, node).hostname ?? node;

export const fixedAddressOf = (deployment: Deployment, node: NodeId): string | undefined =>
  memberAt(deployment, node).ipAddress;

/**
 * The nodes that may have been written for one host, where they reach each other at `localhost`.
 * A Compose service declares that. For other roles the sign is that members have their own ports,
 * within one role or as one role each.
 *
 * No other node gets this treatment. Its `localhost:9000` may be an undeclared port of its own, and
 * a database may listen on localhost precisely to be unreachable while it sets itself up.
 */
export function nodesOnOneHost(deployment: Deployment): readonly NodeId[] {
  const { system, topology } = deployment;
  const isCandidate = ({ service, readyMade, external }: Role): boolean =>
    service === undefined && readyMade !== true && external === undefined;
  const candidates = topology.roles.filter(({ name }) => isCandidate(system.roles[name]!));
  const soleMembers = candidates.filter(
    ({ replicated, nodes }) => replicated && nodes.length === 1,
  );
  const hasOwnPorts =
    soleMembers.length > 1 ||
    candidates.some(({ nodes }) => nodes.some((node) => memberAt(deployment, node).ports));
  return topology.nodes.filter((node) => {
    const role = roleAt(deployment, node);
    if (fixedAddressOf(deployment, node) !== undefined) return false;
    return role.service?.usesHostNetwork === true || (hasOwnPorts && isCandidate(role));
  });
}

export interface OwnedPort {
  readonly node: NodeId;
  readonly protocol: TransportProtocol;
  readonly port: number;
}

/** The ports that exactly one of these nodes declares, so that the port identifies the node. */
export function ownedPorts(deployment: Deployment, nodes: readonly NodeId[]): readonly OwnedPort[] {
  const declared = nodes.flatMap((node): OwnedPort[] => {
    const { ports } = roleAt(deployment, node);
    const owned = (protocol: TransportProtocol, numbers: readonly number[] = []): OwnedPort[] =>
      Array.from(new Set(numbers), (port) => ({ node, protocol, port }));
    const tcpPorts = [...clientPortsOf(ports), ...(ports?.peers ?? [])];
    return [...owned('tcp', tcpPorts), ...owned('udp', ports?.udp)];
  });
  const byPort = Map.groupBy(declared, ({ protocol, port }) => `${port}/${protocol}`);
  return [...byPort.values()].filter((owners) => owners.length === 1).flat();
}

/** The ports of the node's `localhost` that lead to other nodes. */
export function localhostPortsOf(deployment: Deployment, node: NodeId): readonly OwnedPort[] {
  const nodes = nodesOnOneHost(deployment);
  if (!nodes.includes(node)) return [];
  return ownedPorts(deployment, nodes).filter((owned) => owned.node !== node);
}
