/**
 * Wraps the links so that cuts are made by the hub's firewall. The kernel drops packets of any port
 * and protocol without acknowledging them, which a proxy cannot do. All other faults are left to
 * the proxies.
 */
import { clientsHost, type HostPair, type NodeId } from '../../../core/model/ids.ts';
import type { LinkFaultKind } from '../../../core/seams/runtime.ts';
import type { OpenLinks } from '../../../network/links/links.ts';
import { createMutex } from '../../../network/links/mutex.ts';
import { inNetwork } from './namespaces.ts';
import type { Network } from './network.ts';
import { elementsOf } from './set-elements.ts';
import { addPair, type FirewallSet, removeAll, removePair } from './rules.ts';

/** The set of the firewall that a fault of this kind belongs to. */
const setFor: Partial<Record<LinkFaultKind, FirewallSet>> = {
  blackhole: 'cut',
  disconnect: 'refused',
};

export function withCuts(links: OpenLinks, { namespaces, addresses, gateway }: Network): OpenLinks {
  const exclusively = createMutex();
  const change = (rules: string): Promise<unknown> =>
    exclusively(() => inNetwork(namespaces.hub, ['nft', '-f', '-'], rules));
  const setsOf = (kinds: readonly LinkFaultKind[] = ['blackhole', 'disconnect']): FirewallSet[] =>
    kinds.flatMap((kind) => setFor[kind] ?? []);
  const setRefused = async (
    { from, to }: HostPair,
    kinds: readonly LinkFaultKind[] | undefined,
    isRefused: boolean,
  ): Promise<void> => {
    if (from === clientsHost && to !== clientsHost && setsOf(kinds).includes('refused'))
      await gateway?.setRefused(isRefused, to);
  };
  const contacted = new Map<NodeId, readonly unknown[]>();
  return {
    ...links,
    // A cut also affects UDP and undeclared ports, which no proxy sees.
    async wasUsed(link, kind) {
      const { from, to } = link;
      if (from === clientsHost || setFor[kind] === undefined) return links.wasUsed(link, kind);
      const isListed = () => contacted.get(from)?.includes(addresses.of(to)) === true;
      if (!isListed())
        contacted.set(from, await elementsOf(namespaces.nodes.get(from)!, 'inet', 'contacted'));
      return isListed();
    },
    async install(pair, fault) {
      const set = setFor[fault.kind];
      if (set !== undefined) await change(addPair(set, addresses, pair));
      if (fault.kind !== 'blackhole') await links.install(pair, fault);
      await setRefused(pair, [fault.kind], true);
    },
    async heal(pair, kinds) {
      const rules = setsOf(kinds).map((set) => removePair(set, addresses, pair));
      if (rules.length > 0) await change(rules.join(''));
      await links.heal(pair, kinds);
      await setRefused(pair, kinds, false);
    },
    async healAll(kinds) {
      const rules = setsOf(kinds).map(removeAll);
      if (rules.length > 0) await change(rules.join(''));
      await links.healAll(kinds);
      if (setsOf(kinds).includes('refused')) await gateway?.setRefused(false);
    },
  };
}
