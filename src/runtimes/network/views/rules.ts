/** The `nft` rules that give a node its view of the network (`view.ts`). */
import { localhostAddress, type NetworkView } from './view.ts';

const table = 'table ip dsp_view';

/**
 * Returns commands that create or replace the table. The first translation of a connection wins, so
 * the chains precede those of the node's other tables, whose filters see translated destinations.
 * Only `delivering` comes later, so that probes still reach their responder.
 *
 * Loopback ports need `route_localnet`, or the kernel drops the translated packets.
 */
export function viewRules(view: NetworkView): string {
  const chains = [
    chain('dialling', 'nat hook output priority -120', dialling(view)),
    chain('bypassing', 'filter hook output priority 0', bypassing(view)),
    chain('leaving', 'nat hook postrouting priority 90', leaving(view)),
    chain('delivering', 'nat hook prerouting priority -90', delivering(view)),
    chain('refusing', 'filter hook input priority 0', refusing(view)),
    chain('arriving', 'nat hook input priority 90', arriving(view)),
  ];
  return `add ${table}\ndelete ${table}\n${table} {\n${chains.join('')}}\n`;
}

const chain = (name: string, type: string, rules: readonly string[]): string =>
  `  chain ${name} {\n${[`type ${type};`, ...rules].map((rule) => `    ${rule}\n`).join('')}  }\n`;

const dialling = ({ destinations, localhostPorts = [] }: NetworkView): readonly string[] => [
  ...destinations.map(({ from, to }) => `ip daddr ${from} dnat to ${to}`),
  ...localhostPorts.map(
    ({ protocol, port, to }) =>
      `ip daddr ${localhostAddress} ${protocol} dport ${port} dnat to ${to}`,
  ),
];

const bypassing = ({ unlinked = [] }: NetworkView): readonly string[] =>
  unlinked.map((address) => `ip daddr ${address} ct state new reject`);

const leaving = ({ address, fixedAddress = localhostAddress }: NetworkView): readonly string[] => [
  `oifname != "lo" ip saddr ${fixedAddress} snat to ${address}`,
];

/** Matches if an ordinary socket would receive the packet at its present destination. */
const hasListener = 'socket transparent 0';

function delivering(view: NetworkView): readonly string[] {
  const { address, fixedAddress, entrances, localhostPorts } = view;
  if (localhostPorts !== undefined)
    return [
      `${hasListener} accept`,
      `ip daddr ${address} meta l4proto { tcp, udp } dnat to ${localhostAddress}`,
    ];
  const own = fixedAddress ?? address;
  return [address, ...entrances.map(({ from }) => from)]
    .filter((each) => each !== own)
    .map((each) => `ip daddr ${each} dnat to ${own}`);
}

/**
 * A datagram that arrives before the server listens is sent to localhost. If the kernel remembered
 * that flow, a server that then binds its own address would never get a heartbeat of that peer.
 * A dropped packet leaves no flow behind.
 */
const refusing = ({ localhostPorts }: NetworkView): readonly string[] =>
  localhostPorts === undefined
    ? []
    : [
        'meta l4proto != udp accept',
        `${hasListener} accept`,
        `iifname != "lo" ip daddr ${localhostAddress} ct state new drop`,
      ];

const arriving = ({ sources, entrances, localSenders }: NetworkView): readonly string[] => [
  'iifname "lo" accept',
  `ip daddr ${localhostAddress} snat to ${localhostAddress}`,
  ...localSenders.map((from) => `ip saddr ${from} meta l4proto tcp snat to ${localhostAddress}`),
  ...sources.map(({ from, to }) => `ip saddr ${from} snat to ${to}`),
  ...entrances.map(({ from, to }) => `ct original ip daddr ${from} snat to ${to}`),
];
