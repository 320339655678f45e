/**
 * The `nft` rules that let a node have another address than its first one, its home.
 *
 * Links, cuts and probes all know a node by its home. So each node's namespace translates between
 * its programs and everything else: a packet gets home addresses before any other rule sees it, and
 * current addresses after the last one. The translation has no state, because tracked UDP flows
 * would outlive a move.
 */
import { probeSource } from '../namespaces/addresses.ts';
import { datagramProbePort } from '../namespaces/rules.ts';

export const movesTable = 'dsp_moves';

export interface MovedNode {
  readonly home: string;
  readonly current: string;
  /** Its earlier addresses. */
  readonly vacated: readonly string[];
}

/**
 * The table of the node whose home is `ownHome`. The set `dialled` records the addresses of moved
 * nodes that it tries, and begins with the given ones.
 *
 * A connection to a vacated address is refused, as if another container had taken it. A datagram is
 * sent to `nowhere`, because dropping it here would make `sendto` fail with EPERM.
 */
export function nodeMoveRules(
  moved: readonly MovedNode[],
  ownHome: string,
  nowhere: string,
  dialled: readonly string[],
): string {
  const own = moved.filter(({ home }) => home === ownHome);
  const others = moved.filter(({ home }) => home !== ownHome);
  const leaving = [
    ...own.flatMap(({ home, current }) => translateBoth(current, home)),
    `udp sport ${datagramProbePort} accept`,
    ...others.flatMap(({ home, current, vacated }) => [
      `ip daddr { ${[current, ...vacated].join(', ')} } jump recording`,
      ...vacated.map((address) => `ip daddr ${address} goto vacated`),
      translate('daddr', current, home),
    ]),
  ];
  const arriving = [
    ...own.flatMap(({ home, current }) => translateBoth(home, current)),
    // The reset that refuses a vacated home comes through `lo`, and must keep its sender.
    ...others.map(({ home, current }) => `iifname != "lo" ${translate('saddr', home, current)}`),
  ];
  const elements = dialled.length === 0 ? '' : `elements = { ${dialled.join(', ')} };`;
  return replaceTable(`
  set dialled { type ipv4_addr; flags dynamic; size 256; ${elements} }
  chain recording {
    tcp flags & (syn | ack) == syn add @dialled { ip daddr }
    meta l4proto udp add @dialled { ip daddr }
  }
  chain vacated {
    meta l4proto tcp reject with tcp reset
    ip daddr set ${nowhere}
  }
  chain leaving {
    type filter hook output priority -350;
    ip saddr ${probeSource} accept
    ${leaving.join('\n    ')}
  }
  chain arriving {
    type filter hook input priority 350;
    ip daddr ${probeSource} accept
    ${arriving.join('\n    ')}
  }`);
}

/**
 * The hub's table. Clients keep using a node's home, as they would a published port, but a driver
 * may also follow the address that the node advertises.
 */
export function hubMoveRules(
  moved: readonly MovedNode[],
  clients: string,
  nowhere: string,
): string {
  const advertised = moved
    .filter(({ home, current }) => home !== current)
    .map(({ home, current }) => `ip saddr ${clients} ip daddr ${current} dnat to ${home}`);
  return replaceTable(`
  chain arriving {
    type filter hook prerouting priority raw;
    ip daddr ${nowhere} drop
  }
  chain advertised {
    type nat hook prerouting priority dstnat + 1;
    ${advertised.join('\n    ')}
  }`);
}

const translate = (field: 'saddr' | 'daddr', from: string, to: string): string =>
  `ip ${field} ${from} ip ${field} set ${to}`;

const translateBoth = (from: string, to: string): readonly string[] => [
  translate('saddr', from, to),
  translate('daddr', from, to),
];

/** One transaction. Deleting a missing table fails, so it is added first. */
const replaceTable = (body: string): string =>
  `add table ip ${movesTable}\ndelete table ip ${movesTable}\ntable ip ${movesTable} {${body}\n}\n`;
