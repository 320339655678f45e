/**
 * The addresses at which all parts of a run listen on this host.
 *
 * dsp's own nodes can listen at any configured address, so they and all links share one loopback
 * address of the run, with different ports. A server keeps its own ports and knows its peers by
 * name. So every node and every link has its own loopback address, and each node has a hosts file
 * that maps a peer's name to the link to that peer.
 */
import { clientsHost, type Link, linkName, type NodeId } from '../../core/ids.ts';
import type { Address, NodeAddress, ServerPorts } from '../../core/seams/system.ts';
import type { Topology } from '../../core/topology.ts';
import type { ProxyAddresses } from '../../links/links.ts';
import { freeAddresses, freeHosts } from './loopback.ts';

export interface Places {
  readonly toxiproxy: Address;
  /** What the command that starts Toxiproxy begins with, where it runs in another network. */
  readonly toxiproxyIn: readonly string[];
  /** The address at which the node listens for clients and for the controller. */
  node(node: NodeId): NodeAddress;
  nodeIn(node: NodeId): NodePlace;
  /** The address of the clients' link to the node. */
  client(node: NodeId): NodeAddress;
  /** The address at which the link's sender reaches its receiver. */
  link(link: Link): Address;
  proxyAddresses(link: Link): readonly ProxyAddresses[];
}

export interface NodePlace {
  /** The address that the node itself listens at. */
  readonly listenHost: string;
  /** What the command that starts it begins with, where it runs in a network of its own. */
  readonly prefix: readonly string[];
  /** Addresses of clients for which its hosts file has a name. */
  readonly clientHosts: readonly string[];
}

/** Addresses for nodes whose ports are configurable. */
export async function portsOfOneHost({ nodes, links }: Topology): Promise<Places> {
  const names = ['toxiproxy', ...nodes, ...links.map(linkName)];
  const addresses = await freeAddresses(names.length);
  const at = tableOf(names, addresses);
  const link = (each: Link) => at(linkName(each));
  return {
    toxiproxy: at('toxiproxy'),
    toxiproxyIn: [],
    node: (node) => ({ ...at(node), others: {} }),
    nodeIn: (node) => ({ listenHost: at(node).host, prefix: [], clientHosts: [] }),
    client: (to) => ({ ...link({ from: clientsHost, to }), others: {} }),
    link,
    proxyAddresses: (each) => [{ listen: link(each), upstream: at(each.to) }],
  };
}

export const toxiproxyPort = 8474;

/** Addresses for servers that keep their own ports. */
export async function hostsOfTheirOwn(
  { nodes, links }: Topology,
  ports: ServerPorts,
): Promise<Places> {
  const names = ['toxiproxy', ...nodes, ...links.map(linkName)];
  const all = [...clientPortsOf(ports), ...ports.peers, toxiproxyPort];
  const at = tableOf(names, await freeHosts(names.length, [...new Set(all)]));
  return {
    toxiproxy: { host: at('toxiproxy'), port: toxiproxyPort },
    toxiproxyIn: [],
    node: (node) => addressAt(at(node), ports),
    nodeIn: (node) => ({ listenHost: at(node), prefix: [], clientHosts: [] }),
    client: (to) => addressAt(at(linkName({ from: clientsHost, to })), ports),
    link: (link) => ({ host: at(linkName(link)), port: portsOfLink(link, ports)[0]! }),
    proxyAddresses: (link) =>
      portsOfLink(link, ports).map((port) => ({
        listen: { host: at(linkName(link)), port },
        upstream: { host: at(link.to), port },
      })),
  };
}

const clientPortsOf = ({ client, others = {} }: ServerPorts): readonly number[] => [
  client,
  ...Object.values(others),
];

/** The ports at which the link's sender connects to a server. */
export const portsOfLink = ({ from }: Link, ports: ServerPorts): readonly number[] =>
  from === clientsHost ? clientPortsOf(ports) : ports.peers;

/** The address of a server on the given host, at the server's own ports. */
export const addressAt = (host: string, { client, others = {} }: ServerPorts): NodeAddress => ({
  host,
  port: client,
  others: Object.fromEntries(Object.entries(others).map(([name, port]) => [name, { host, port }])),
});

function tableOf<T>(names: readonly string[], places: readonly T[]): (name: string) => T {
  const table = new Map(names.map((name, i) => [name, places[i]!]));
  return (name) => table.get(name)!;
}
