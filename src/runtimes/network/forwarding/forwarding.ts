/**
 * Lets the hub's kernel forward each link until a fault needs its proxy (ADR 51). An open
 * connection cannot be moved to a proxy, so it is reset, and its sender connects again.
 *
 * Probes always pass the proxy. They would confirm a fault that the traffic avoids, so `install`
 * ends the forwarding by itself.
 */
import { type HostPair, type Link, linkName } from '../../../core/model/ids.ts';
import type { OpenLinks } from '../../../network/links/links.ts';
import { batchedChanges } from '../namespaces/batched-changes.ts';
import { inNetwork } from '../namespaces/namespaces.ts';
import type { Network } from '../namespaces/network.ts';
import { readFirewallSets } from '../namespaces/set-elements.ts';
import { resetConnections } from './resets.ts';
import {
  addProxied,
  forwardingTable,
  hubForwardingRules,
  removeAllProxied,
  resetRules,
} from './rules.ts';

/** Resolves with `links` itself on a host that cannot reset connections. */
export async function withForwarding(links: OpenLinks, network: Network): Promise<OpenLinks> {
  const { namespaces, addresses } = network;
  const hubRules = rulesFor(links.all, network);
  if (!(await canReset(network, hubRules))) return links;
  const change = batchedChanges((rules) => inNetwork(namespaces.hub, ['nft', '-f', '-'], rules));
  await change(hubRules);
  const reset = batchedChanges((names) =>
    resetConnections(network, named(links.all, names.split('\n'))),
  );
  const resetLinks = (selected: readonly Link[]): Promise<number> =>
    reset(selected.map((link) => `${linkName(link)}\n`).join(''));
  /** By the name of a link, the change that has led it through its proxy. */
  const suspensions = new Map<string, Promise<number>>();
  const isForwarded = (link: Link): boolean => !suspensions.has(linkName(link));

  async function suspend(selected: readonly Link[]): Promise<number> {
    const due = selected.filter(isForwarded);
    const suspension =
      due.length === 0
        ? Promise.resolve(0)
        : change(due.map((link) => addProxied(addresses, link)).join('')).then(() =>
            resetLinks(due),
          );
    for (const link of due) suspensions.set(linkName(link), suspension);
    await Promise.all(selected.map((link) => suspensions.get(linkName(link))!));
    return suspension;
  }

  const wasForwarded = forwardedLinksIn(network);
  return {
    ...links,
    forwarding: {
      isForwarded,
      suspend,
      async resume() {
        if (suspensions.size === 0) return;
        suspensions.clear();
        await change(removeAllProxied);
      },
    },
    wasUsed: async (link, kind) => (await links.wasUsed(link, kind)) || wasForwarded(link),
    async install(pair, fault) {
      const own = named(links.all, [linkName(pair)]).filter(isForwarded);
      // The firewall refuses new connections. Other faults also hit the replies of the way back.
      if (fault.kind !== 'disconnect') await suspend(named(links.all, bothWays(pair)));
      const resetting = fault.kind === 'disconnect' && own.length > 0 ? resetLinks(own) : undefined;
      await Promise.all([resetting, links.install(pair, fault)]);
    },
  };
}

function rulesFor(links: readonly Link[], { addresses, addressPlan }: Network): string {
  const withPorts = links.map((link) => ({
    link,
    ports: addressPlan.proxyAddresses(link).map(({ upstream }) => upstream.port),
  }));
  return hubForwardingRules(addresses, withPorts);
}

/** Returns a function that says whether the hub has ever forwarded a connection of a link. */
function forwardedLinksIn({ namespaces, addresses }: Network): (link: Link) => Promise<boolean> {
  let pairs = new Set<string>();
  return async ({ from, to }) => {
    const pair = [addresses.of(from), addresses.of(to)].join();
    if (pairs.has(pair)) return true;
    const elementsOf = await readFirewallSets(namespaces.hub, 'ip', forwardingTable);
    pairs = new Set(elementsOf('forwarded').map(({ key }) => key.join()));
    return pairs.has(pair);
  };
}

const named = (links: readonly Link[], names: readonly string[]): Link[] =>
  links.filter((link) => names.includes(linkName(link)));

const bothWays = ({ from, to }: HostPair): string[] => [
  linkName({ from, to }),
  linkName({ from: to, to: from }),
];

/** Some kernels let no user namespace change a packet's header. */
function canReset({ namespaces, addresses }: Network, rules: string): Promise<boolean> {
  const trial = rules + resetRules([[addresses.clients, 1, addresses.hub, 1]]);
  return inNetwork(namespaces.hub, ['nft', '--check', '-f', '-'], trial).then(
    () => true,
    () => false,
  );
}
