/**
 * The firewall rules of a run's network, for `nft`.
 *
 * All packets between nodes pass the hub. There a connection to a declared port is led through the
 * link's proxy: its destination is replaced by the proxy's address, and the proxy reaches the
 * receiver at an address of that link alone, which is replaced by the receiver's, and the source by
 * the sender's. So both ends see each other's own addresses. All else goes straight on, UDP too.
 *
 * A cut drops packets before and after these replacements, so that no kernel on the way confirms
 * anything: both ends notice it as they would notice a pulled cable.
 */
import { type HostPair, type Link, type NodeId } from '../../../core/model/ids.ts';
import type { ProxyAddresses } from '../../../network/links/links.ts';
import { type NetworkAddresses, probeSource } from './addresses.ts';

export const table = 'dsp';

export interface LedLink {
  readonly link: Link;
  readonly proxies: readonly ProxyAddresses[];
}

export function hubRules(
  addresses: NetworkAddresses,
  nodes: readonly NodeId[],
  links: readonly LedLink[],
): string {
  const { hub, subnet } = addresses;
  const led = links.flatMap(({ link, proxies }) =>
    proxies.map(
      ({ listen, upstream }) =>
        `${pair(addresses, link)} . ${upstream.port} : ${listen.host} . ${listen.port}`,
    ),
  );
  const behind = (end: 'from' | 'to') =>
    links.map(({ link }) => `${addresses.behind(link)} : ${addresses.of(link[end])}`);
  const direct = nodes.map((node) => `${addresses.direct(node)} : ${addresses.of(node)}`);
  const viaHub = nodes.map((node) => `${addresses.direct(node)} : ${hub}`);
  return `table ip ${table} {
  set cut { type ipv4_addr . ipv4_addr; counter; }
  set refused { type ipv4_addr . ipv4_addr; }
  ${map('proxies', 'ipv4_addr . ipv4_addr . inet_service : ipv4_addr . inet_service', led)}
  ${map('receivers', 'ipv4_addr : ipv4_addr', [...behind('to'), ...direct])}
  ${map('senders', 'ipv4_addr : ipv4_addr', [...behind('from'), ...viaHub])}
  chain arriving {
    type filter hook prerouting priority raw;
    ip saddr . ip daddr @cut drop
  }
  chain leaving {
    type filter hook postrouting priority srcnat + 100;
    ip saddr . ip daddr @cut drop
  }
  chain passing {
    type filter hook forward priority filter;
    ct direction original meta l4proto tcp ip saddr . ct original ip daddr @refused reject with tcp reset
    ct direction original ip saddr . ct original ip daddr @refused reject
    ip daddr ${subnet} accept
    reject with icmp type net-unreachable
  }
  chain lead {
    type nat hook prerouting priority dstnat;
    dnat ip to ip saddr . ip daddr . tcp dport map @proxies
    dnat to ip daddr map @receivers
  }
  chain reach {
    type nat hook output priority -100;
    dnat to ip daddr map @receivers
  }
  chain pose {
    type nat hook postrouting priority srcnat;
    snat to ct original ip daddr map @senders
  }
}
`;
}

/**
 * A node's own rules record the hosts that it contacts, except by probes. With `asLocalhost`, it
 * sees all connections as coming from there, as in the host's network: many servers let clients in
 * without a password from there only.
 */
export const nodeRules = (
  { subnet }: NetworkAddresses,
  address: string,
  asLocalhost: boolean,
): string => `table inet ${table} {
  set contacted { type ipv4_addr; flags dynamic; size 256; }
  chain leaving {
    type filter hook output priority filter;
    ct state new ip daddr ${subnet} ip saddr != ${probeSource} add @contacted { ip daddr }
  }
  chain probing {
    type nat hook postrouting priority srcnat;
    ip saddr ${probeSource} snat ip to ${address}
  }
  chain arriving {
    type nat hook input priority 100;
    ${asLocalhost ? `meta l4proto tcp ip saddr ${subnet} snat ip to 127.0.0.1` : ''}
  }
}
`;

export type FirewallSet = 'cut' | 'refused';

/** Adding what is there is no error, removing what is not there is one. */
export const addPair = (set: FirewallSet, addresses: NetworkAddresses, link: HostPair): string =>
  `add element ip ${table} ${set} { ${pair(addresses, link)} }\n`;

export const removePair = (set: FirewallSet, addresses: NetworkAddresses, link: HostPair): string =>
  `${addPair(set, addresses, link)}delete element ip ${table} ${set} { ${pair(addresses, link)} }\n`;

export const removeAll = (set: FirewallSet): string => `flush set ip ${table} ${set}\n`;

const pair = (addresses: NetworkAddresses, { from, to }: HostPair): string =>
  `${addresses.of(from)} . ${addresses.of(to)}`;

const map = (name: string, type: string, elements: readonly string[]): string =>
  `map ${name} { type ${type}; ${elements.length === 0 ? '' : `elements = { ${elements.join(', ')} }; `}}`;
