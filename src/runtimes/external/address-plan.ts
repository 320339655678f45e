/**
 * Assigns the addresses of a run with external nodes, which were already running and which dsp did
 * not start. The links (the proxies that inject network faults) listen on this host, and forward to
 * the nodes' real addresses.
 */
import { environmentError } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { clientPortsOf, type Deployment, roleAt, startsNoNode } from '../../core/model/roles.ts';
import type { Address, NodeAddress } from '../../core/seams/system.ts';
import { freeAddresses, PortInUse } from '../network/loopback.ts';
import { loopbackPerNode, type AddressPlan } from '../network/address-plan.ts';

export const addressPlanWithExternal = (deployment: Deployment): Promise<AddressPlan> =>
  startsNoNode(deployment.system) ? atFreePorts(deployment) : besideStarted(deployment);

/** The real address behind this port of the node's role. Undefined for a node that dsp starts. */
function upstreamOf(deployment: Deployment, id: NodeId, port: number): Address | undefined {
  const { external, ports } = roleAt(deployment, id);
  const node = external?.[id];
  return node && { host: node.host, port: port === ports!.client ? node.port : port };
}

/**
 * For runs with only external nodes. The links get free ports, because a node on this host may
 * listen on its port at every address.
 */
async function atFreePorts(deployment: Deployment): Promise<AddressPlan> {
  const portsOf = (node: NodeId) => roleAt(deployment, node).ports!;
  const { nodes } = deployment.topology;
  const names = nodes.flatMap((id) => clientPortsOf(portsOf(id)).map((port) => `${id} ${port}`));
  // One free address for Toxiproxy's API, and one for each pair of node and port in `names`.
  const [toxiproxy, ...free] = await freeAddresses(names.length + 1);
  const listen = (node: NodeId, port: number) => free[names.indexOf(`${node} ${port}`)]!;
  const upstream = (node: NodeId, port: number) => upstreamOf(deployment, node, port)!;
  // Builds a node's address with all its named ports, from either `listen` or `upstream`.
  const addressBy =
    (addressOfPort: typeof listen) =>
    (node: NodeId): NodeAddress => {
      const { client, others = {} } = portsOf(node);
      const named = Object.entries(others).map(
        ([name, port]) => [name, addressOfPort(node, port)] as const,
      );
      return { ...addressOfPort(node, client), others: Object.fromEntries(named) };
    };
  return {
    toxiproxy: toxiproxy!,
    toxiproxyIn: [],
    node: addressBy(upstream),
    nodeIn: (node) => ({ listenHost: addressBy(upstream)(node).host, prefix: [], clientHosts: [] }),
    client: addressBy(listen),
    link: ({ to }) => listen(to, portsOf(to).client),
    proxyAddresses: ({ to }) =>
      clientPortsOf(portsOf(to)).map((port) => ({
        listen: listen(to, port),
        upstream: upstream(to, port),
      })),
  };
}

/** For mixed runs. Nodes that dsp starts reach an external node by name, at its role's ports. */
async function besideStarted(deployment: Deployment): Promise<AddressPlan> {
  const addressPlan = await loopbackPerNode(deployment).catch((error: unknown) => {
    if (!(error instanceof PortInUse)) throw error;
    throw environmentError(
      error.message,
      'if a role with addresses listens there, put that port into its addresses, and a free one into ports.client',
      error,
    );
  });
  return {
    ...addressPlan,
    proxyAddresses: (link) =>
      addressPlan.proxyAddresses(link).map(({ listen, upstream }) => ({
        listen,
        upstream: upstreamOf(deployment, link.to, upstream.port) ?? upstream,
      })),
  };
}
