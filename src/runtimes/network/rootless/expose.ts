/**
 * Makes all nodes of a run's network reachable from this host without root, through the gateway
 * that relays TCP connections into it (`gateway.ts`).
 */
import { clientsHost, type NodeId } from '../../../core/model/ids.ts';
import type { NodeAddress } from '../../../core/seams/system.ts';
import type { Topology } from '../../../core/model/topology.ts';
import type { Namespaces } from '../namespaces/namespaces.ts';
import type { AddressPlan } from '../address-plan.ts';
import type { Gateway } from './gateway.ts';

/**
 * Registers each node with the gateway. `inside` is the address plan within the network. Returns it
 * with the node addresses that dsp and its clients must use on this host.
 */
export async function exposeNodes(
  gateway: Gateway,
  inside: AddressPlan,
  { links }: Topology,
  { nodes }: Namespaces,
  listenHostsOf: (node: NodeId) => readonly string[],
): Promise<AddressPlan> {
  for (const [node, pid] of nodes) {
    // The node's ports that clients reach through a proxy.
    const proxied = links
      .filter(({ from, to }) => from === clientsHost && to === node)
      .flatMap((link) => inside.proxyAddresses(link))
      .map(({ upstream }) => upstream.port);
    const directHost = inside.node(node).host;
    await gateway.expose(node, {
      pid,
      address: inside.client(node),
      listenHosts: () => listenHostsOf(node),
      directHost,
      proxied,
    });
  }
  const onHost = (address: NodeAddress): NodeAddress => ({
    ...gateway.onHost(address),
    others: Object.fromEntries(
      Object.entries(address.others).map(([name, other]) => [name, gateway.onHost(other)]),
    ),
  });
  return {
    ...inside,
    node: (node) => onHost(inside.node(node)),
    client: (node) => onHost(inside.client(node)),
  };
}
