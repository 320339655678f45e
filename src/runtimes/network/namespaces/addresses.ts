/**
 * The addresses in a run's network. Each run has 256 of 198.18.0.0/15, the range that RFC 2544
 * reserves for measurements, so that neither the internet nor a company's network uses them.
 */
import { clientsHost, type HostId, type Link, type NodeId } from '../../../core/ids.ts';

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

/** The addresses of the run's network with this number, from 0 to `networksMax` - 1. */
export function addressesOf(network: number, nodes: readonly NodeId[]): NetworkAddresses {
  const start = `198.${18 + (network >>> 8)}.${network & 255}`;
  const numbers = new Map<HostId, number>(nodes.map((node, i) => [node, i + 1]));
  const numberOf = (host: HostId): number => numbers.get(host) ?? 0;
  const clients = `${start}.253`;
  return {
    clients,
    hub: `${start}.254`,
    subnet: `${start}.0/24`,
    of: (host) => (host === clientsHost ? clients : `${start}.${numberOf(host)}`),
    direct: (node) => `${start}.${numberOf(node) + directFrom}`,
    behind: ({ from, to }) => `10.${numberOf(from)}.${numberOf(to)}.1`,
  };
}
