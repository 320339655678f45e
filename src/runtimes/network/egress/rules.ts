/**
 * The `nft` rules that close one node's network to the outside. They act only on the first packet
 * of connections that the node opens, so they affect neither replies to clients nor link faults.
 */
import type { Boundary, EgressRoute } from './policy.ts';

export const egressTable = 'dsp_egress';

export interface Redirect extends EgressRoute {
  /** The loopback port at which the guard listens for this route. */
  readonly listenPort: number;
}

/**
 * Returns the table. The guard is dsp's process in the node's network, which serves DNS at
 * `dnsPort` and forwards allowed connections. Traffic within the run, on loopback and to multicast
 * addresses passes.
 *
 * The chain `diverting` redirects allowed connections and DNS queries to the guard; its priority
 * puts it before the NAT chain of Docker's resolver. It records other datagrams in `discarded` and
 * redirects them to the closed port 9, because dropping them would make `sendto` fail with EPERM,
 * which few metrics clients expect.
 *
 * `leaving` records other TCP connections in `blocked`, and resets them. `replying` records which
 * loopback ports have `refused` or `accepted` a connection.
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

const redirectRule = ({ address, port, target, listenPort }: Redirect): string =>
  `${address.includes(':') ? 'ip6' : 'ip'} daddr ${address} tcp dport ${port ?? target.port} redirect to :${listenPort}`;
