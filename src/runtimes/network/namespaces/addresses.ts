/**
 * The IP addresses in a run's network. Each run gets a /24 of 198.18.0.0/15, which RFC 2544
 * reserves for benchmarks, so that neither the internet nor a company's network uses it. Without
 * root, loopback addresses are used instead; see `../rootless/gateway.ts`.
 *
 * Nodes have the last bytes 1, 2, 3 and so on. Their traffic goes through links, the proxies on
 * which dsp injects faults, one for each sender and receiver.
 */
import { clientsHost, type HostId, type Link, type NodeId } from '../../../core/model/ids.ts';

/** Added to a node's last byte to give its direct address, which bypasses the links. */
const directOffset = 100;

export const nodesMax = directOffset - 1;
export const networksMax = 512;

export interface NetworkAddresses {
  /** This host's end of the network, where the clients are. */
  readonly clients: string;
  /** The router in the middle of the network, where the links' proxies run. */
  readonly hub: string;
  /** All of the network's addresses. */
  readonly subnet: string;
  of(host: HostId): string;
  /** Reaches the node without the clients' link. From this host only. */
  direct(node: NodeId): string;
  /**
   * The address that a link's proxy dials. The hub translates it, so that the packet reaches the
   * receiver with the sender's address as its source.
   */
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

/**
 * The port of every node at which dsp responds to probes. It is above Linux's range for outgoing
 * connections, and in the range that IANA assigns to no service.
 */
export const probePort = 61_947;

/** The addresses of the network whose first three bytes are `prefix`. */
export function addressesOf(prefix: string, nodes: readonly NodeId[]): NetworkAddresses {
  const numbers = new Map<HostId, number>(nodes.map((node, i) => [node, i + 1]));
  const numberOf = (host: HostId): number => numbers.get(host) ?? 0;
  const clients = `${prefix}.253`;
  return {
    clients,
    hub: hubOf(prefix),
    subnet: `${prefix}.0/24`,
    of: (host) => (host === clientsHost ? clients : `${prefix}.${numberOf(host)}`),
    direct: (node) => `${prefix}.${numberOf(node) + directOffset}`,
    behind: ({ from, to }) => `10.${numberOf(from)}.${numberOf(to)}.1`,
  };
}
