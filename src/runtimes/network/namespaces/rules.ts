/**
 * The `nft` firewall rules of a run's network.
 *
 * All packets between nodes pass through the hub, a router namespace. It leads a TCP connection to
 * a declared port through the proxy of its link (its sender and receiver) in two steps. First, DNAT
 * replaces the destination with the proxy's address. Then the proxy dials an address that is unique
 * to the link, and NAT replaces the destination with the receiver's address and the source with the
 * sender's. So both ends see each other's real addresses. All other traffic is forwarded directly,
 * except that UDP takes a detour while a link is degraded (`../datagrams/detour.ts`).
 *
 * A cut drops packets both before and after these translations, so that no kernel on the way
 * acknowledges anything. Both ends experience it like a pulled cable.
 */
import { type HostPair, type Link, type NodeId } from '../../../core/model/ids.ts';
import { ephemeralPortFirst } from '../../../core/model/traffic-log.ts';
import type { ProxyAddresses } from '../../../network/links/links.ts';
import { type NetworkAddresses, probePort, probeSource } from './addresses.ts';

export const firewallTable = 'dsp';

/** The UDP port of probes in every node's network. Linux assigns none this high by itself. */
export const datagramProbePort = 61_948;

/** A link with the proxies through which its connections are led. */
export interface ProxiedLink {
  readonly link: Link;
  readonly proxies: readonly ProxyAddresses[];
}

/**
 * The hub's table. The sets `cut` and `refused` hold the pairs of sender and receiver whose packets
 * are dropped or rejected. Of the NAT chains, `lead` sends connections to their proxy, `reach`
 * sends the proxies' connections to the receiver, and `pose` restores the sender's address.
 *
 * A refused pair loses the connections that its sender opened, but all of its sender's datagrams.
 * If two nodes send heartbeats between the same ports, the kernel tracks them as one flow, in which
 * the heartbeats of the node that started later count as replies.
 */
export function hubRules(
  addresses: NetworkAddresses,
  nodes: readonly NodeId[],
  links: readonly ProxiedLink[],
): string {
  const { hub, subnet } = addresses;
  // Map elements for the first step: sender, receiver and port give the proxy's address.
  const proxied = links.flatMap(({ link, proxies }) =>
    proxies.map(
      ({ listen, upstream }) =>
        `${pair(addresses, link)} . ${upstream.port} : ${listen.host} . ${listen.port}`,
    ),
  );
  // For the second step: the address that a proxy dials gives the link's sender or receiver.
  const behind = (end: 'from' | 'to') =>
    links.map(({ link }) => `${addresses.behind(link)} : ${addresses.of(link[end])}`);
  // A node's direct address bypasses the proxies, and such a connection appears to come from the
  // hub.
  const direct = nodes.map((node) => `${addresses.direct(node)} : ${addresses.of(node)}`);
  const viaHub = nodes.map((node) => `${addresses.direct(node)} : ${hub}`);
  return `table ip ${firewallTable} {
  set cut { type ipv4_addr . ipv4_addr; counter; }
  set refused { type ipv4_addr . ipv4_addr; }
  ${map('proxies', 'ipv4_addr . ipv4_addr . inet_service : ipv4_addr . inet_service', proxied)}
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
    ct direction reply meta l4proto udp ct original ip daddr . ct original ip saddr @refused reject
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
 * The rules inside a node's namespace. They record the hosts and ports that the node contacts,
 * excluding probes and replies. `contacted` stays complete when `contacted_ports` is full.
 *
 * With `asLocalhost`, the node sees all connections as coming from localhost, as in the
 * host's network: many servers accept clients without a password only from there.
 */
export const nodeRules = (
  { subnet }: NetworkAddresses,
  address: string,
  asLocalhost: boolean,
): string => `table inet ${firewallTable} {
  set contacted { type ipv4_addr . inet_proto; flags dynamic; size 1024; }
  set contacted_ports { type ipv4_addr . inet_proto . inet_service; flags dynamic; size 1024; }
  chain recording {
    add @contacted_ports { ip daddr . meta l4proto . th dport }
    add @contacted { ip daddr . meta l4proto }
  }
  chain leaving {
    type filter hook output priority filter;
    ip saddr ${probeSource} accept
    udp sport ${datagramProbePort} accept
    ct direction reply udp sport < ${ephemeralPortFirst} udp dport >= ${ephemeralPortFirst} accept
    ip daddr ${subnet} meta l4proto udp goto recording
    ip daddr ${subnet} tcp flags & (syn | ack) == syn goto recording
  }
  chain responding {
    type nat hook prerouting priority dstnat;
    meta nfproto ipv4 tcp dport ${probePort} dnat ip to ${probeSource}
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

/** The command that adds a sender and receiver to a set. Adding an existing element is harmless. */
export const addPair = (set: FirewallSet, addresses: NetworkAddresses, link: HostPair): string =>
  `add element ip ${firewallTable} ${set} { ${pair(addresses, link)} }\n`;

/** Deleting a missing element fails, so this command adds the pair first. */
export const removePair = (set: FirewallSet, addresses: NetworkAddresses, link: HostPair): string =>
  `${addPair(set, addresses, link)}delete element ip ${firewallTable} ${set} { ${pair(addresses, link)} }\n`;

export const removeAll = (set: FirewallSet): string => `flush set ip ${firewallTable} ${set}\n`;

const pair = (addresses: NetworkAddresses, { from, to }: HostPair): string =>
  `${addresses.of(from)} . ${addresses.of(to)}`;

const map = (name: string, type: string, elements: readonly string[]): string =>
  `map ${name} { type ${type}; ${elements.length === 0 ? '' : `elements = { ${elements.join(', ')} }; `}}`;
