/**
 * The addresses in a run's network. Each run has 256 of 198.18.0.0/15, the range that RFC 2544
 * reserves for measurements, so that neither the internet nor a company's network uses them.
 * Without root they are loopback addresses; see `../rootless/gateway.ts`.
 */
import { clientsHost, type HostId, type Link, type NodeId } from '../../../core/model/ids.ts';

/** Addresses below it are the nodes'; the same with this added reaches a node without its links. */
const directFrom = 100;

export const nodesMax = directFrom - 1;
export const networksMax = 512;

export interface NetworkAddresses {
  /** This host's end of the network, where the clients are. */
  readonly clients: string;
  /** The middle of the network, where the links' proxies are. */
  readonly hub: string;
  /** All of the network's addresses. */
  readonly subnet: string;
  of(host: HostId): string;
  /** Reaches the node without the clients' link. From this host only. */
  direct(node: NodeId): string;
  /** Where the proxy of a link reaches its receiver, which sees the sender's address. */
  behind(link: Link): string;
}

/** The first three bytes of the network with this number, from 0 to `networksMax` - 1. */
export const prefixOf = (network: number): string => `198.${18 + (network >>> 8)}.${network & 255}`;

export const hubOf = (prefix: string): string => `${prefix}.254`;

/**
 * The source address of probes inside a node's namespace, by which its firewall tells them from the
 * node's own connections. It is the dummy address of RFC 7600, and never leaves the namespace.
 */
export const probeSource = '192.0.0.8';

/** The addresses of the network whose first three bytes are `start`. */
export function addressesOf(start: string, nodes: readonly NodeId[]): NetworkAddresses {
  const numbers = new Map<HostId, number>(nodes.map((node, i) => [node, i + 1]));
  const numberOf = (host: HostId): number => numbers.get(host) ?? 0;
  const clients = `${start}.253`;
  return {
    clients,
    hub: hubOf(start),
    subnet: `${start}.0/24`,
    of: (host) => (host === clientsHost ? clients : `${start}.${numberOf(host)}`),
    direct: (node) => `${start}.${numberOf(node) + directFrom}`,
    behind: ({ from, to }) => `10.${numberOf(from)}.${numberOf(to)}.1`,
  };
}
