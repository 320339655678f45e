/**
 * The interface to a run's container network, and its implementation with a Toxiproxy container.
 * `own-network.ts` has the other implementation.
 */
import type { NodeId } from '../../core/model/ids.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import { serviceNodes } from '../../core/model/topology.ts';
import { openLinks, type OpenLinks } from '../../network/links/links.ts';
import { directlyConnected } from '../direct-connections.ts';
import { relayFor } from '../network/start-relay.ts';
import type { Agent } from './agent.ts';
import { hostedNodes, listeningPortsOf } from './connections.ts';
import { isPodman } from './daemon.ts';
import { nameOf, type NetworkedRun } from './docker-run.ts';
import { startProxyContainer } from './proxy-container.ts';
import { closeBridge, type Keepers, startKeepers } from './keepers.ts';
import { type ContainerPlaces, type NodeContainers, placesBehind } from './node-containers.ts';

export interface Connected extends AsyncDisposable {
  readonly links: OpenLinks;
  readonly addressing: ContainerPlaces;
  /** See `Cluster`. */
  readonly toxiproxy: string;
  /** Changes the clocks and disks of dsp's own nodes. */
  readonly agent?: Agent;
  /** Aborted when the controller can no longer reach the containers. */
  readonly lost?: AbortSignal | undefined;
  /** Members of the cluster that depend on the network. */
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
): Promise<Connected> {
  const { docker, runId, spec, images, network } = run;
  await using starting = new AsyncDisposableStack();
  let keepers: Keepers | undefined;
  const hostOf = (node: NodeId) => keepers?.ipAddresses.get(node) ?? nameOf(runId, node);
  const proxy = starting.use(await startProxyContainer(run, hostOf, signal));
  const addressing = placesBehind(proxy, run);
  // Podman resolves the names of containers only with an optional plugin.
  if (isClosed || (await isPodman(docker)))
    keepers = await startKeepers(run, addressing, isClosed ? ['NET_ADMIN'] : []);
  const egress = isClosed ? starting.use(await closeBridge(run, keepers!)) : undefined;
  const links = starting.use(
    await openLinks({
      server: proxy,
      links: spec.topology.links,
      proxyAddresses: (link) => proxy.proxyAddresses(link),
      prober: proxy.prober,
      countsRefusals: true,
      relay: relayFor(spec, () => proxy.agent.relay),
    }),
  );
  const started = starting.move();
  return {
    links,
    addressing: keepers?.addressing ?? addressing,
    toxiproxy: `toxiproxy ${proxy.version} (${images.toxiproxy})`,
    agent: proxy.agent,
    lost: proxy.lost,
    members: ({ all }) => ({
      ...egress?.members,
      listeningPorts: (node) => listeningPortsOf((keepers?.all ?? all).get(node)!, network),
      async directlyConnected() {
        const owners = keepers?.all ?? all;
        const running = serviceNodes(spec.topology).map(
          (node) => [node, owners.get(node)!] as const,
        );
        return directlyConnected(await hostedNodes(new Map(running), network));
      },
    }),
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}
