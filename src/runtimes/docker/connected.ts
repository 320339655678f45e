/**
 * The interface to a run's container network, and its implementation with a Toxiproxy container.
 * `own-network.ts` has the other implementation.
 */
import type { NodeId } from '../../core/model/ids.ts';
import { roleAt, usesEnv } from '../../core/model/roles.ts';
import { serviceNodes } from '../../core/model/topology.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import { besideProxies, openLinks, type OpenLinks } from '../../network/links/links.ts';
import { needsResponder } from '../../network/links/responder.ts';
import { directlyConnected } from '../direct-connections.ts';
import type { SetPower } from '../disks/machines.ts';
import { udpPortsOf } from '../network/datagrams/seen.ts';
import { withDatagramProxy, type SharedNetwork } from '../network/datagrams/shared-network.ts';
import { openNames, type NameFaults } from '../network/names/open-names.ts';
import { relayFor } from '../network/start-relay.ts';
import type { PortView } from '../port-check.ts';
import type { Agent } from './agent.ts';
import { installBridgeViews, needsViews } from './bridge-views.ts';
import { hostedNodes, listeningPortsOf, openUdpPortsOf, portBacklogOf } from './connections.ts';
import { isPodman } from './daemon.ts';
import { dockerName, type NetworkedRun } from './docker-run.ts';
import { installEgressFirewall, startKeepers, type Keepers } from './keepers.ts';
import {
  addressingBehindProxy,
  type ContainerAddressing,
  type NodeContainers,
} from './node-containers.ts';
import { startProxyContainer } from './proxy-container.ts';

export interface ContainerNetworking extends AsyncDisposable {
  readonly links: OpenLinks;
  /** The addresses and network settings that each node's container gets. */
  readonly addressing: ContainerAddressing;
  readonly nameFaults: NameFaults;
  /** Absent if the nodes' containers have networks of their own. */
  readonly keepers: Keepers['all'] | undefined;
  /** Present if a power loss can be silent. */
  readonly setPower?: SetPower;
  /** Awaited before each start of a node's container. */
  readonly beforeStart?: (node: NodeId) => Promise<void>;
  /** A description of the Toxiproxy server, with its version. */
  readonly toxiproxy: string;
  /** The helper container that changes the clocks and disks of dsp's own demo nodes. */
  readonly agent?: Agent;
  /** Aborted when the controller can no longer reach the containers. */
  readonly lost?: AbortSignal | undefined;
  readonly portView: (containers: NodeContainers) => PortView;
  /** Returns the properties of the `Cluster` object that depend on the network. */
  members(
    containers: NodeContainers,
  ): Pick<Cluster, 'directlyConnected' | 'network' | 'explain' | 'blockedCalls' | 'listeningPorts'>;
}

/**
 * Starts a Toxiproxy container with one IP address per link, to which the nodes' names resolve.
 * `isClosed` blocks connections to hosts outside the run.
 */
export async function connectByProxyContainer(
  run: NetworkedRun,
  isClosed: boolean,
  signal: AbortSignal,
): Promise<ContainerNetworking> {
  const { docker, runId, spec, images, network } = run;
  const nameFaults = await openNames(spec, 'docker', undefined);
  await using starting = new AsyncDisposableStack();
  // A keeper is an idle container that owns a node's network namespace, and so keeps its IP address
  // across restarts. Keepers start after the proxy, so `hostOf` reads the variable lazily.
  let keepers: Keepers | undefined;
  const hostOf = (node: NodeId) => keepers?.ipAddresses.get(node) ?? dockerName(runId, node);
  const proxy = starting.use(await startProxyContainer(run, hostOf, signal));
  const addressing = addressingBehindProxy(proxy, run);
  // Keepers are needed to hold the firewall rules of a closed network. Podman needs their fixed
  // addresses too, because it resolves the names of containers only with an optional plugin.
  if (isClosed || (await isPodman(docker)))
    keepers = await startKeepers(run, addressing, isClosed ? ['NET_ADMIN'] : []);
  const views =
    isClosed && needsViews(run) ? await installBridgeViews(run, keepers!, proxy) : undefined;
  keepers = views?.keepers ?? keepers;
  // `installEgressFirewall` installs the firewall that blocks connections to the outside.
  const egress = isClosed ? starting.use(await installEgressFirewall(run, keepers!)) : undefined;
  const proxied = starting.use(
    await openLinks({
      server: proxy,
      links: spec.topology.links,
      proxyAddresses: (link) => (views ?? proxy).proxyAddresses(link),
      prober: proxy.prober,
      probeProxy: needsResponder(spec)
        ? besideProxies(proxy, await proxy.agent.prober.responderAddress())
        : undefined,
      countsRefusals: true,
      relay: relayFor(spec, () => proxy.agent.relay),
    }),
  );
  // The containers that own the nodes' networks. Without keepers they are known only in `members`.
  let networkOwners: NodeContainers['all'];
  const shared: SharedNetwork = {
    proxyAddresses: (link) => proxy.proxyAddresses(link),
    startProxy: () => proxy.agent.datagrams,
    openPorts: (node) =>
      openUdpPortsOf(networkOwners.get(node)!, network, views?.listenHostsOf(node)),
    // Gossip often uses one number for both protocols, and here a spare socket blocks no node.
    carriedPorts: (node) => [...udpPortsOf(spec, node), ...(roleAt(spec, node).ports?.peers ?? [])],
    canBeBypassed: views === undefined,
  };
  const links = usesEnv(spec.system) ? proxied : await withDatagramProxy(proxied, shared, spec);
  const portOf = (node: NodeId): number => roleAt(spec, node).ports!.client;
  const started = starting.move();
  return {
    links,
    addressing: keepers?.addressing ?? addressing,
    toxiproxy: `toxiproxy ${proxy.version} (${images.toxiproxy})`,
    nameFaults,
    keepers: keepers?.all,
    agent: proxy.agent,
    lost: proxy.lost,
    portView: ({ all }) => ({
      isListening: (node) =>
        proxy.prober.accepts({ host: hostOf(node), port: portOf(node) }, spec.statusTimeoutMs),
      backlog: (node) => portBacklogOf((keepers?.all ?? all).get(node)!, portOf(node)),
    }),
    members({ all }) {
      networkOwners = keepers?.all ?? all;
      return {
        ...egress?.members,
        listeningPorts: (node) =>
          listeningPortsOf(networkOwners.get(node)!, network, views?.listenHostsOf(node)),
        // Finds the nodes that have connected to each other directly, bypassing the proxies.
        async directlyConnected() {
          // With views, a peer's own address leads through the link.
          if (views !== undefined) return [];
          const running = serviceNodes(spec.topology).map(
            (node) => [node, networkOwners.get(node)!] as const,
          );
          return directlyConnected(await hostedNodes(new Map(running), network));
        },
      };
    },
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}
