/** Lists the outbound connections and DNS look-ups that were blocked for a node. */
import type { BlockedTarget } from '../../../core/model/blocked-calls.ts';
import type { OutsideNames } from './names.ts';
import type { EgressPolicy } from './policy.ts';

interface Listing {
  readonly nftables: readonly {
    readonly set?: { readonly name: string; readonly elem?: readonly unknown[] };
  }[];
}

interface Destination {
  readonly concat: readonly [address: string, port: number];
}

/**
 * Reads the blocked targets from the node's firewall. `json` is the table of `egressRules`, as `nft
 * --json --numeric` lists it. Its sets record outbound TCP connections (`blocked`), UDP datagrams
 * (`discarded`), and the loopback ports that `refused` or `accepted` a connection. `names` maps
 * placeholder addresses back to the names that the node looked up.
 */
export function attemptsIn(
  json: string,
  names: OutsideNames,
  { hostAddress, ownPorts }: EgressPolicy,
): readonly BlockedTarget[] {
  const { nftables } = JSON.parse(json) as Listing;
  const elements = (name: string): readonly unknown[] =>
    nftables.find(({ set }) => set?.name === name)?.set?.elem ?? [];
  const targets = (name: string, udp?: { readonly isUdp: true }): BlockedTarget[] =>
    Array.from(elements(name) as readonly Destination[], ({ concat: [address, port] }) => ({
      host: address === hostAddress ? 'localhost' : (names.nameOf(address) ?? address),
      port,
      ...udp,
    }));
  const remote = [...targets('blocked'), ...targets('discarded', { isUdp: true })];
  // Ports on which the node listens are ignored: it may poll them during startup and be refused.
  const listening = new Set([...ownPorts, ...elements('accepted')]);
  const local = (elements('refused') as readonly number[]).filter((port) => !listening.has(port));
  // Names that were looked up but never connected to are listed without a port.
  const lookedUp = names.unknown.difference(new Set(remote.map(({ host }) => host)));
  return [
    ...remote,
    ...local.map((port) => ({ host: 'localhost', port })),
    ...Array.from(lookedUp, (host) => ({ host })),
  ];
}
