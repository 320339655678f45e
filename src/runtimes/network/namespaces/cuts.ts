/**
 * Wraps the links (the proxies between hosts) so that cuts are made by the firewall of the hub, the
 * router between the nodes' networks. The kernel drops packets of any port and protocol without
 * acknowledging them, which a proxy cannot do.
 *
 * A blackhole uses only the firewall. A disconnect uses the firewall and the proxies. All other
 * faults are left to the proxies.
 */
import { clientsHost, type HostPair } from '../../../core/model/ids.ts';
import type { LinkFaultKind } from '../../../core/seams/runtime.ts';
import type { OpenLinks } from '../../../network/links/links.ts';
import { batchedChanges } from './batched-changes.ts';
import { inNetwork } from './namespaces.ts';
import type { Network } from './network.ts';
import { nodeTrafficIn } from './node-traffic.ts';
import { addPair, type FirewallSet, removeAll, removePair } from './rules.ts';

/** The set of the firewall that a fault of this kind belongs to. */
const setFor: Partial<Record<LinkFaultKind, FirewallSet>> = {
  blackhole: 'cut',
  disconnect: 'refused',
};

export function withCuts(links: OpenLinks, network: Network): OpenLinks {
  const { namespaces, addresses, gateway } = network;
  const change = batchedChanges((rules) => inNetwork(namespaces.hub, ['nft', '-f', '-'], rules));
  const setsOf = (kinds: readonly LinkFaultKind[] = ['blackhole', 'disconnect']): FirewallSet[] =>
    kinds.flatMap((kind) => setFor[kind] ?? []);
  // Without root, clients connect through a gateway on this host, which must refuse them too.
  const setGatewayRefused = async (
    { from, to }: HostPair,
    kinds: readonly LinkFaultKind[] | undefined,
    isRefused: boolean,
  ): Promise<void> => {
    if (from === clientsHost && to !== clientsHost && setsOf(kinds).includes('refused'))
      await gateway?.setRefused(isRefused, to);
  };
  const traffic = nodeTrafficIn(network);
  return {
    ...links,
    seenTraffic: () => traffic.all(),
    // A cut also affects UDP and undeclared ports, which no proxy sees. So for a cut, the sender's
    // firewall decides whether the link was used.
    async wasUsed(link, kind) {
      const { from, to } = link;
      if (from === clientsHost || setFor[kind] === undefined) return links.wasUsed(link, kind);
      return traffic.hasContacted(from, to, ['tcp', 'udp']);
    },
    async install(pair, fault) {
      const set = setFor[fault.kind];
      if (set !== undefined) await change(addPair(set, addresses, pair));
      if (fault.kind !== 'blackhole') await links.install(pair, fault);
      await setGatewayRefused(pair, [fault.kind], true);
    },
    async heal(pair, kinds) {
      const rules = setsOf(kinds).map((set) => removePair(set, addresses, pair));
      if (rules.length > 0) await change(rules.join(''));
      await links.heal(pair, kinds);
      await setGatewayRefused(pair, kinds, false);
    },
    async healAll(kinds) {
      const rules = setsOf(kinds).map(removeAll);
      if (rules.length > 0) await change(rules.join(''));
      await links.healAll(kinds);
      if (setsOf(kinds).includes('refused')) await gateway?.setRefused(false);
    },
  };
}
