/** Finds what servers in the host's network have beside their links, or miss there. */
import { clientsHost, type NodeId } from '../../core/ids.ts';
import type { Cluster, ClusterSpec } from '../../core/seams/runtime.ts';
import { directlyConnected, type HostedNode } from '../direct-connections.ts';
import { connectedHosts, listeningPorts } from './connections.ts';
import type { NodeProcess } from './node-process.ts';
import type { Places } from '../network/places.ts';
import { undeclaredPorts } from './undeclared-ports.ts';

/** `processes` has those that run at the time of a call. Empty for dsp's own nodes. */
export const besideLinks = (
  { system: { node }, topology }: ClusterSpec,
  places: Places,
  processes: ReadonlyMap<NodeId, NodeProcess>,
): Pick<Cluster, 'directlyConnected' | 'undeclaredPorts'> =>
  node.kind === 'program'
    ? {}
    : {
        directlyConnected: () => directlyConnected(hostedNodes(processes)),
        undeclaredPorts: () =>
          undeclaredPorts({
            listening: Array.from(processes.values(), ({ pid }) => listeningPorts(pid)),
            declared: node.ports.peers,
            links: topology.links
              .filter(({ from }) => from !== clientsHost)
              .map((link) => ({ link, address: places.link(link) })),
          }),
      };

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
