/** The `nft` rules with which the hub forwards a link's connections instead of its proxies. */
import type { Link } from '../../../core/model/ids.ts';
import type { NetworkAddresses } from '../namespaces/addresses.ts';

export const forwardingTable = 'dsp_forwarding';

/** A SYN to one of its ports, inside the hub, becomes a packet that `resetRules` describes. */
export const challengeAddress = '127.0.7.1';

/** The address and port of the end that has opened it, and then those of the other. */
export type Connection = readonly [string, number, string, number];

/** Each takes two ports of `challengeAddress`. Further ones are reset at their next packet. */
const connectionsMax = 30_000;
const connectionType = 'ipv4_addr . inet_service . ipv4_addr . inet_service';
const asSent = 'ip saddr . tcp sport . ip daddr . tcp dport';
const reversed = 'ip daddr . tcp dport . ip saddr . tcp sport';

export interface LinkPorts {
  readonly link: Link;
  readonly ports: readonly number[];
}

/**
 * The set `proxied` has the links that are not forwarded, and `forwarded` records those that were.
 * `open` has the forwarded connections, and `reset_now` those of them that are to be reset.
 *
 * The first translation of a connection wins, so one to the same address keeps it from its proxy. A
 * connection that was forwarded before its link became proxied is rejected at its next packet, so
 * nothing can get past a fault of the proxy. Only resets still pass.
 */
export function hubForwardingRules(
  addresses: NetworkAddresses,
  links: readonly LinkPorts[],
): string {
  const declared = links.flatMap(({ link, ports }) =>
    ports.map((port) => `${pairOf(addresses, link)} . ${port}`),
  );
  const elements = declared.length === 0 ? '' : `elements = { ${declared.join(', ')} };`;
  return `table ip ${forwardingTable} {
  set declared { type ipv4_addr . ipv4_addr . inet_service; ${elements} }
  set proxied { type ipv4_addr . ipv4_addr; }
  set forwarded { type ipv4_addr . ipv4_addr; flags dynamic; size ${links.length + 1}; }
  set open { type ${connectionType}; flags dynamic; size ${connectionsMax}; }
  set reset_now { type ${connectionType}; flags dynamic; size ${connectionsMax}; }
  chain challenge {}
  chain challenging {
    type route hook output priority raw;
    ip daddr ${challengeAddress} goto challenge
  }
  chain lead {
    type nat hook prerouting priority dstnat - 1;
    ip saddr . ip daddr @proxied accept
    ip saddr . ip daddr . tcp dport @declared dnat to ip daddr
  }
  chain sent {
    meta l4proto tcp ip saddr . ip daddr @proxied reject with tcp reset
    tcp flags & syn == syn add @forwarded { ip saddr . ip daddr } add @open { ${asSent} }
  }
  chain passing {
    type filter hook forward priority filter + 1;
    ct status dnat accept
    tcp flags & (fin | rst) != 0 delete @open { ${asSent} } delete @open { ${reversed} }
    tcp flags & rst == rst accept
    tcp flags & (syn | ack) == syn delete @reset_now { ${asSent} }
    ${asSent} @reset_now delete @open { ${asSent} } reject with tcp reset
    ${reversed} @reset_now delete @open { ${reversed} } reject with tcp reset
    ct direction original ip saddr . ip daddr . tcp dport @declared goto sent
    ct direction reply ip daddr . ip saddr . tcp sport @declared ip daddr . ip saddr @proxied reject with tcp reset
  }
}
`;
}

/** Has the connections rejected, and prepares a challenge for each of their ends. */
export function resetRules(connections: readonly Connection[]): string {
  // Each gets what it saw in the handshake. Connection tracking at a node drops any other SYN.
  const challenges = connections.flatMap(([sender, senderPort, receiver, receiverPort]) => [
    `ip saddr set ${sender} ip daddr set ${receiver} tcp sport set ${senderPort} tcp dport set ${receiverPort}`,
    `ip saddr set ${receiver} ip daddr set ${sender} tcp sport set ${receiverPort} tcp dport set ${senderPort} tcp flags set syn | ack`,
  ]);
  const rules = challenges.map(
    (rewrite, index) =>
      `add rule ip ${forwardingTable} challenge tcp dport ${index + 1} notrack ${rewrite} accept\n`,
  );
  return `flush set ip ${forwardingTable} reset_now
add element ip ${forwardingTable} reset_now { ${connections.map((each) => each.join(' . ')).join(', ')} }
flush chain ip ${forwardingTable} challenge
${rules.join('')}`;
}

export const addProxied = (addresses: NetworkAddresses, link: Link): string =>
  `add element ip ${forwardingTable} proxied { ${pairOf(addresses, link)} }\n`;

export const removeAllProxied = `flush set ip ${forwardingTable} proxied\n`;

const pairOf = (addresses: NetworkAddresses, { from, to }: Link): string =>
  `${addresses.of(from)} . ${addresses.of(to)}`;
