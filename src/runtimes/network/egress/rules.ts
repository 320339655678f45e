/**
 * The firewall that closes one node's network to the outside, for `nft`. It only acts on the first
 * packet of what the node itself starts, so replies to clients and the faults of links pass it.
 */
import type { Boundary, Route } from './policy.ts';

export const egressTable = 'dsp_egress';

export interface Redirect extends Route {
  /** Where the guard listens for it, on loopback. */
  readonly listenPort: number;
}

/**
 * Datagrams go to a closed port, because dropping them here would make `sendto` fail with EPERM,
 * which few clients of metrics expect. The priority precedes that of Docker's own resolver.
 */
export function egressRules(
  { subnet, hostAddress }: Boundary,
  dnsPort: number,
  redirects: readonly Redirect[],
): string {
  const inside = `ip daddr ${subnet} ip daddr != ${hostAddress} accept`;
  const set = (name: string, type: string): string =>
    `set ${name} { type ${type}; flags dynamic; size 1024; }`;
  return `table inet ${egressTable} {
  ${set('blocked', 'ipv4_addr . inet_service')}
  ${set('discarded', 'ipv4_addr . inet_service')}
  ${set('refused', 'inet_service')}
  ${set('accepted', 'inet_service')}
  chain diverting {
    type nat hook output priority -110;
    ${inside}
    ${redirects.map(redirectRule).join('\n    ')}
    udp dport 53 redirect to :${dnsPort}
    oifname "lo" accept
    ip daddr 224.0.0.0/4 accept
    add @discarded { ip daddr . udp dport }
    meta l4proto udp redirect to :9
  }
  chain leaving {
    type filter hook output priority filter;
    oifname "lo" ct direction reply ct original ip saddr 127.0.0.0/9 goto replying
    oifname "lo" ct direction reply ct original ip6 saddr ::1 goto replying
    oifname "lo" accept
    ct status dnat accept
    ${inside}
    ip daddr 224.0.0.0/4 accept
    tcp flags & (syn | ack) == syn add @blocked { ip daddr . tcp dport }
    tcp flags & (syn | ack) == syn reject with tcp reset
    meta l4proto != tcp ct state new drop
  }
  chain replying {
    tcp flags & (rst | ack) == rst | ack add @refused { tcp sport }
    tcp flags & (syn | ack) == syn | ack add @accepted { tcp sport }
  }
}
`;
}

const redirectRule = ({ address, target, listenPort }: Redirect): string =>
  `${address.includes(':') ? 'ip6' : 'ip'} daddr ${address} tcp dport ${target.port} redirect to :${listenPort}`;
