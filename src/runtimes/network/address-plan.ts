/**
 * The address plan of a run: where its nodes, links and Toxiproxy listen on this host. A link is
 * the proxy through which one node, or the clients, reach a node.
 *
 * dsp's own demo nodes can listen at any configured address, so they and all links share one
 * loopback address, with different ports. A third-party server keeps its fixed ports and knows its
 * peers by name. So for servers, every node and every link gets a separate loopback address, and
 * each node has a hosts file that maps a peer's name to the link to that peer.
 */
import { clientsHost, type Link, linkName, type NodeId } from '../../core/model/ids.ts';
import { addressAt, type Deployment, portsOfLink, roleAt } from '../../core/model/roles.ts';
import type { Address, NodeAddress } from '../../core/seams/system.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { ProxyAddresses } from '../../network/links/links.ts';
import { freeAddresses, freeHosts } from './loopback.ts';

export interface AddressPlan {
  readonly toxiproxy: Address;
  /** A command prefix that enters Toxiproxy's network. Empty in the host's network. */
  readonly toxiproxyIn: readonly string[];
  /** The address at which the node listens for clients and for the controller. */
  node(node: NodeId): NodeAddress;
  /** The network settings with which the node is launched. */
  nodeIn(node: NodeId): NodeNetworkSettings;
  /** The address of the clients' link to the node. */
  client(node: NodeId): NodeAddress;
  /** The address at which the link's sender reaches its receiver. */
  link(link: Link): Address;
  proxyAddresses(link: Link): readonly ProxyAddresses[];
}

export interface NodeNetworkSettings {
  /** The address that the node itself listens at. */
  readonly listenHost: string;
  /** A command prefix that enters the node's network. Empty in the host's network. */
  readonly prefix: readonly string[];
  /** The clients' addresses, which get a name in the node's hosts file. */
  readonly clientHosts: readonly string[];
  /** Environment variables that override the role's. */
  readonly variables?: Readonly<Record<string, string>>;
}

/** Addresses for nodes whose ports are configurable. */
export async function portsOfOneHost({ nodes, links }: Topology): Promise<AddressPlan> {
  const names = ['toxiproxy', ...nodes, ...links.map(linkName)];
  const addresses = await freeAddresses(names.length);
  const addressOf = tableOf(names, addresses);
  const link = (each: Link) => addressOf(linkName(each));
  return {
    toxiproxy: addressOf('toxiproxy'),
    toxiproxyIn: [],
    node: (node) => ({ ...addressOf(node), others: {} }),
    nodeIn: (node) => ({ listenHost: addressOf(node).host, prefix: [], clientHosts: [] }),
    client: (to) => ({ ...link({ from: clientsHost, to }), others: {} }),
    link,
    proxyAddresses: (each) => [{ listen: link(each), upstream: addressOf(each.to) }],
  };
}

export const toxiproxyPort = 8474;

/** The key of Toxiproxy's own address. It differs from the name of every node and link. */
const proxyName = 'the proxy';

/** Addresses for servers that keep their own ports. */
export async function loopbackPerNode(deployment: Deployment): Promise<AddressPlan> {
  const { nodes, links } = deployment.topology;
  const names = [proxyName, ...nodes, ...links.map(linkName)];
  const allPorts = [...links.flatMap((link) => portsOfLink(deployment, link)), toxiproxyPort];
  const hostOf = tableOf(names, await freeHosts(names.length, [...new Set(allPorts)]));
  const portsOf = (node: NodeId) => roleAt(deployment, node).ports;
  return {
    toxiproxy: { host: hostOf(proxyName), port: toxiproxyPort },
    toxiproxyIn: [],
    node: (node) => addressAt(hostOf(node), portsOf(node)),
    nodeIn: (node) => ({ listenHost: hostOf(node), prefix: [], clientHosts: [] }),
    // A node without a link from the clients is given its own address.
    client: (to) =>
      addressAt(hostOf(linkName({ from: clientsHost, to })) ?? hostOf(to), portsOf(to)),
    link: (link) => ({ host: hostOf(linkName(link)), port: portsOfLink(deployment, link)[0]! }),
    proxyAddresses: (link) =>
      portsOfLink(deployment, link).map((port) => ({
        listen: { host: hostOf(linkName(link)), port },
        upstream: { host: hostOf(link.to), port },
      })),
  };
}

/** Pairs names and values by index, and returns the look-up. */
function tableOf<T>(names: readonly string[], values: readonly T[]): (name: string) => T {
  const table = new Map(names.map((name, i) => [name, values[i]!]));
  return (name) => table.get(name)!;
}
