/** Makes all nodes of a network reachable from this host through its gateway. */
import { clientsHost } from '../../../core/model/ids.ts';
import type { NodeAddress } from '../../../core/seams/system.ts';
import type { Topology } from '../../../core/model/topology.ts';
import type { Namespaces } from '../namespaces/namespaces.ts';
import type { Places } from '../places.ts';
import type { Gateway } from './gateway.ts';

/** Returns `inside` with the node addresses that the controller and its clients must use. */
export async function exposeNodes(
  gateway: Gateway,
  inside: Places,
  { links }: Topology,
  { nodes }: Namespaces,
): Promise<Places> {
  for (const [node, pid] of nodes) {
    const proxied = links
      .filter(({ from, to }) => from === clientsHost && to === node)
      .flatMap((link) => inside.proxyAddresses(link))
      .map(({ upstream }) => upstream.port);
    const directHost = inside.node(node).host;
    await gateway.expose(node, { pid, address: inside.client(node), directHost, proxied });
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
