/**
 * For servers in the host's network: detects connections that bypass the links (the proxies that
 * inject network faults), and ports that the servers use but do not declare.
 */
import type { NodeId } from '../../core/model/ids.ts';
import { isBetweenPeers, roleAt, usesEnv } from '../../core/model/roles.ts';
import type { Cluster, ClusterSpec } from '../../core/seams/runtime.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import { directlyConnected, type HostedNode } from '../direct-connections.ts';
import { listenersAt, tcpTablesOf } from '../tcp-table.ts';
import { connectedHosts, listeningPorts } from './connections.ts';
import type { NodeProcess } from './node-process.ts';
import type { AddressPlan } from '../network/address-plan.ts';
import { undeclaredPorts } from './undeclared-ports.ts';

/**
 * `processes` is read at each call, so it may change. Returns no checks for dsp's own demo programs
 * (`usesEnv`).
 */
export function linkBypassChecks(
  { system, topology }: ClusterSpec,
  addressPlan: AddressPlan,
  processes: ReadonlyMap<NodeId, NodeProcess>,
): Pick<Cluster, 'directlyConnected' | 'undeclaredPorts' | 'listeningPorts'> {
  if (usesEnv(system)) return {};
  const undeclaredPortsOfRole = ({ nodes }: RoleNodes) =>
    undeclaredPorts({
      listening: nodes.map((node) => listeningPorts(processes.get(node)!.pid)),
      declared: nodes.flatMap((node) => {
        const { peers, optional = [] } = roleAt({ system, topology }, node).ports!;
        return [...peers, ...optional];
      }),
      links: topology.links
        .filter((link) => nodes.includes(link.to) && isBetweenPeers(topology, link))
        .map((link) => ({ link, address: addressPlan.link(link) })),
    });
  const listeningRoles = topology.roles.filter(
    ({ listens, job, external }) => listens && !job && !external,
  );
  return {
    directlyConnected: () => directlyConnected(hostedNodes(processes)),
    async listeningPorts(node) {
      const { pid, address } = processes.get(node)!;
      const reachable = listenersAt(tcpTablesOf(pid), address.host);
      return listeningPorts(pid).filter((port) => reachable.includes(port));
    },
    undeclaredPorts: async () =>
      (await Promise.all(listeningRoles.map(undeclaredPortsOfRole))).flat(),
  };
}

/** Every server has its own loopback address. */
const hostedNodes = (
  processes: ReadonlyMap<NodeId, NodeProcess>,
): ReadonlyMap<NodeId, HostedNode> =>
  new Map(
    [...processes].map(([node, { address, pid }]) => [
      node,
      { host: address.host, connectedHosts: async () => connectedHosts(pid) },
    ]),
  );
