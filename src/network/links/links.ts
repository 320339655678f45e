/**
 * The links of a run. A link is the directed route from one host (a node, or the clients) to
 * another. Every link is one Toxiproxy proxy, named after it and created before any node starts. A
 * link to a server with several ports has a proxy for each, and every change of the link applies
 * to all of them.
 *
 * The server is the only record of faults. So healing also removes a fault that was installed
 * partially, twice, or by a call whose response was lost, and healing a healthy link changes
 * nothing. Changes of one link are serialised; different links change concurrently.
 */
import { environmentError, harnessError, messageOf } from '../../core/errors.ts';
import { clientsHost, type HostPair, type Link, linkName } from '../../core/model/ids.ts';
import type { LinkFaultKind, Links } from '../../core/seams/runtime.ts';
import type { Address } from '../../core/seams/system.ts';
import type { SeenTraffic } from '../../core/seams/traffic.ts';
import { hostPairsOf } from '../../core/model/topology.ts';
import { formatAddress, parseAddress } from './addresses.ts';
import { type Lane, lanesOf, ownProxies } from './faults.ts';
import {
  allFaultKinds,
  installFault,
  isFaultFree,
  logRefusals,
  refusingProxy,
  undoFaults,
} from './link-state.ts';
import { createMutex, type Mutex } from './mutex.ts';
import type { Prober } from './probe.ts';
import { openRoutes, type Relayed, type RelayOptions } from '../relay/relayed.ts';
import { probeProxyName } from './responder.ts';
import type { RunningToxiproxy } from './serve.ts';
import { type Toxiproxy, toxiproxyAt } from './toxiproxy.ts';
import type { ProxySpec } from './toxics.ts';
import { trafficIn } from './traffic.ts';
import { ToxiproxyRefusal } from './transport.ts';

export interface LinksOptions {
  readonly server: Pick<RunningToxiproxy, 'apiUrl' | 'logFile'>;
  readonly links: readonly Link[];
  /** The proxies of each link; at least one. */
  readonly proxyAddresses: (link: Link) => readonly ProxyAddresses[];
  readonly prober: Prober;
  /**
   * The link's proxy to the responder (`responder.ts`). Without it, probes take the link's first
   * proxy, and the node must respond to them.
   */
  readonly probeProxy?: ((link: Link) => ProxyAddresses) | undefined;
  /** Whether `wasUsed` must also see a sender that connects only while it is disconnected. */
  readonly countsRefusals?: boolean;
  /**
   * The relay is an optional hop of dsp's own in front of the proxies, which observes the traffic
   * and can hold it. With a relay, the links' addresses must be fixed: the relay listens at them,
   * and the proxies at free ports.
   */
  readonly relay?: RelayOptions | undefined;
}

/** One proxy of a link, for one port of its receiver. */
export interface ProxyAddresses {
  /** The address that the link's sender connects to; port 0 lets the system choose. */
  readonly listen: Address;
  /** The address of the link's receiver, as seen by Toxiproxy. */
  readonly upstream: Address;
}

export interface OpenLinks extends Links, AsyncDisposable {
  /** The address at which the link's sender reaches its receiver. */
  address(link: Link): Address;
  /** See `Cluster.seenTraffic`. */
  readonly seenTraffic: () => Promise<readonly SeenTraffic[]>;
}

/** Creates all proxies in one call. Disposal removes them, if the server still responds. */
export async function openLinks(options: LinksOptions): Promise<OpenLinks> {
  const { server, links, prober, proxyAddresses, countsRefusals = false } = options;
  const traffic = trafficIn(server.logFile);
  const toxiproxy = toxiproxyAt(server.apiUrl);
  const { byName, relayed } = await openProxies(toxiproxy, options).catch((error: unknown) => {
    toxiproxy[Symbol.dispose]();
    throw error instanceof ToxiproxyRefusal && error.status === 500
      ? environmentError(`the links cannot be opened: ${error.reason}`, undefined, error)
      : error;
  });

  function linkOf(link: HostPair): OpenLink {
    const found = byName.get(linkName(link));
    if (found === undefined) throw harnessError(`unknown link ${linkName(link)}`);
    return found;
  }

  async function heal(
    link: HostPair,
    kinds: readonly LinkFaultKind[] = allFaultKinds,
  ): Promise<void> {
    const { lanes, mutex } = linkOf(link);
    await mutex(async () => {
      await undoFaults(toxiproxy, link, lanes, kinds);
      if (kinds.includes('disconnect')) await relayed?.setRefused(link, false);
    });
  }

  return {
    all: links,
    ...(relayed && {
      replies: relayed.replies,
      connections: relayed.connections,
      errors: relayed.errors,
      wire: relayed.wire,
      stalls: relayed.stalls,
      scheduler: relayed.scheduler,
    }),
    address: (link) => linkOf(link).address,
    async install(link, fault) {
      const { lanes, mutex } = linkOf(link);
      await mutex(async () => {
        if (fault.kind !== 'disconnect') return installFault(toxiproxy, link, lanes, fault);
        // The relay must refuse before the proxy is disabled. Otherwise it would accept a sender
        // that reconnects at once, which would then be reset instead of refused.
        await relayed?.setRefused(link, true);
        await installFault(toxiproxy, link, lanes, fault);
        if (!countsRefusals || (await traffic.wasUsed(link))) return;
        // The link has not been used yet. Let attempts through to a proxy that logs and closes
        // them.
        await logRefusals(toxiproxy, lanes);
        await relayed?.setRefused(link, false);
      });
    },
    heal,
    async healAll(kinds = allFaultKinds) {
      const all = [...byName.values()];
      // Wait for the changes in progress, which may still install a fault.
      await Promise.all(all.map(({ mutex }) => mutex(async () => {})));
      const states = await toxiproxy.proxies();
      const faulty = all.filter(
        ({ link, lanes }) =>
          relayed?.refuses(link) === true || !isFaultFree(link, lanes, kinds, states),
      );
      const outcomes = await Promise.allSettled(faulty.map(({ link }) => heal(link, kinds)));
      const failures = outcomes.filter((outcome) => outcome.status === 'rejected');
      if (failures.length === 0) return;
      const why = messageOf(failures[0]!.reason);
      throw harnessError(`${failures.length} of ${links.length} links were not healed: ${why}`);
    },
    async probe(link, timeoutMs, bytesMin) {
      const { address, probeAddress } = linkOf(link);
      const probe = () => prober.probe(link, probeAddress ?? address, timeoutMs, bytesMin);
      return probeAddress ? probe() : traffic.discount(link, probe);
    },
    wasUsed: (link) => traffic.wasUsed(link),
    seenTraffic: async () => trafficThrough(traffic.usedProxies(), options),
    async closedPorts(link, timeoutMs) {
      const upstreams = proxyAddresses(link).map(({ upstream }) => upstream);
      const isAccepting = await Promise.all(
        upstreams.map((each) => prober.accepts(each, timeoutMs)),
      );
      return upstreams.filter((_, i) => !isAccepting[i]).map(({ port }) => port);
    },
    async [Symbol.asyncDispose]() {
      toxiproxy[Symbol.dispose]();
      const proxies = links.flatMap((link) => ownProxies(linkOf(link).lanes));
      await removeProxies(server.apiUrl, proxies);
    },
  };
}

/** The traffic between nodes that the use of these proxies shows. */
const trafficThrough = (
  used: ReadonlySet<string>,
  { links, proxyAddresses }: LinksOptions,
): readonly SeenTraffic[] =>
  links.flatMap((link) => {
    const { from, to } = link;
    if (from === clientsHost) return [];
    return proxiesFor(link, proxyAddresses(link))
      .filter(({ name }) => used.has(name))
      .map(({ upstream }) => ({ from, to, protocol: 'tcp', port: parseAddress(upstream).port }));
  });

interface OpenLink {
  readonly link: HostPair;
  readonly address: Address;
  /** Where the link's proxy to the responder listens, if it has one. */
  readonly probeAddress: Address | undefined;
  /** The proxy streams that carry the link's messages, and so get its faults. */
  readonly lanes: readonly Lane[];
  readonly mutex: Mutex;
}

/** Creates the proxies and starts the relay, if any. `byName` has each link's state by its name. */
async function openProxies(
  toxiproxy: Toxiproxy,
  options: LinksOptions,
): Promise<{ byName: ReadonlyMap<string, OpenLink>; relayed: Relayed | undefined }> {
  const { links, proxyAddresses, probeProxy, relay } = options;
  const addressesOf = (link: Link) =>
    proxyAddresses(link).map(relay ? atFreePort : (addresses) => addresses);
  const proxies = new Map(
    links.map((link) => [linkName(link), proxiesFor(link, addressesOf(link))]),
  );
  if (probeProxy)
    for (const link of links)
      proxies.get(linkName(link))!.push(proxySpec(probeProxyName(link), probeProxy(link)));
  const states = await toxiproxy.populate([...proxies.values()].flat());
  const proxiesOf = (link: HostPair) => (proxies.get(linkName(link)) ?? []).map(({ name }) => name);
  const listenOf = (proxy: string): Address => parseAddress(states.get(proxy)!.listen);
  // One route for each proxy: the address that the sender uses, and the proxy's actual address.
  const routes = links.flatMap((link) =>
    proxyAddresses(link).map(({ listen }, i) => ({
      link,
      listen,
      proxy: listenOf(proxiesOf(link)[i]!),
    })),
  );
  const relayed = relay && (await openRoutes(relay, routes).catch(relay.onFailure));
  // The relay failed to start, so the proxies are moved to the addresses that it would have had.
  if (relay && !relayed) return openProxies(toxiproxy, { ...options, relay: undefined });
  const byName = new Map(
    hostPairsOf(links).map((pair) => {
      const name = linkName(pair);
      const back = linkName({ from: pair.to, to: pair.from });
      const routeOf = (wanted: string) => routes.find(({ link }) => linkName(link) === wanted);
      // A pair without a proxy of its own, such as a node to the clients, uses the reverse route.
      const { listen, proxy } = (routeOf(name) ?? routeOf(back))!;
      const address = relay ? listen : proxy;
      const lanes = lanesOf(pair, proxiesOf);
      const probed = probeProxyName(pair);
      const probeAddress = proxiesOf(pair).includes(probed) ? listenOf(probed) : undefined;
      return [name, { link: pair, address, probeAddress, lanes, mutex: createMutex() }];
    }),
  );
  return { byName, relayed };
}

/** A `probeProxy` at a free port of each link's own address. */
export const besideProxies =
  (plan: Pick<LinksOptions, 'proxyAddresses'>, responder: Address) =>
  (link: Link): ProxyAddresses =>
    atFreePort({ listen: plan.proxyAddresses(link)[0]!.listen, upstream: responder });

const atFreePort = ({ listen, upstream }: ProxyAddresses): ProxyAddresses => ({
  listen: { host: listen.host, port: 0 },
  upstream,
});

/** The first proxy is named after the link, and the others after the link and their port. */
const proxiesFor = (link: Link, proxyAddresses: readonly ProxyAddresses[]): ProxySpec[] =>
  proxyAddresses.map((each, i) =>
    proxySpec(i === 0 ? linkName(link) : `${linkName(link)}:${each.upstream.port}`, each),
  );

const proxySpec = (name: string, { listen, upstream }: ProxyAddresses): ProxySpec => ({
  name,
  listen: formatAddress(listen),
  upstream: formatAddress(upstream),
  enabled: true,
});

/** The time limit for removing the proxies, which end with the server in any case. */
const closeMsMax = 2000;

async function removeProxies(apiUrl: string, names: readonly string[]): Promise<void> {
  using toxiproxy = toxiproxyAt(apiUrl, closeMsMax);
  const states = await toxiproxy.proxies().catch(() => new Map());
  const all = names
    .flatMap((name) => [name, refusingProxy(name)])
    .filter((name) => states.has(name));
  await Promise.allSettled(all.map((name) => toxiproxy.removeProxy(name)));
}
