/** How a run's containers are connected: through a Toxiproxy container, or directly. */
import type { NodeId } from '../../core/model/ids.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import { serviceNodes } from '../../core/model/topology.ts';
import { openLinks, type OpenLinks } from '../../network/links/links.ts';
import { directlyConnected } from '../direct-connections.ts';
import { relayFor } from '../network/start-relay.ts';
import type { Agent } from './agent.ts';
import { hostedNodes, listeningPortsOf } from './connections.ts';
import { type DockerRun, nameOf } from './docker-run.ts';
import { startProxyContainer } from './proxy-container.ts';
import { closeBridge, keeperName } from './keepers.ts';
import { label } from './labels.ts';
import { createNetwork } from './network.ts';
import { type ContainerPlaces, type NodeContainers, placesBehind } from './node-containers.ts';

export interface Connected extends AsyncDisposable {
  readonly links: OpenLinks;
  readonly places: ContainerPlaces;
  /** See `Cluster`. */
  readonly toxiproxy: string;
  /** Changes the clocks and disks of dsp's own nodes. */
  readonly agent?: Agent;
  /** Members of the cluster that depend on the network. */
  members(
    containers: NodeContainers,
  ): Pick<Cluster, 'directlyConnected' | 'network' | 'explain' | 'blockedCalls' | 'listeningPorts'>;
}

/** A Toxiproxy container has an address for each link, and names lead there. */
export async function connectByProxyContainer(
  run: DockerRun,
  isClosed: boolean,
  signal: AbortSignal,
): Promise<Connected> {
  const { docker, runId, labels, spec, images } = run;
  const named = { ...labels, [label.role]: 'network' };
  const network = await createNetwork(docker, nameOf(runId, 'network'), named);
  const networked = { ...run, network };
  await using starting = new AsyncDisposableStack();
  const containerOf = (node: NodeId) => (isClosed ? keeperName(run, node) : nameOf(runId, node));
  const proxy = starting.use(await startProxyContainer(networked, containerOf, signal));
  const places = placesBehind(proxy, networked);
  const closed = isClosed ? starting.use(await closeBridge(networked, places)) : undefined;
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
    places: closed?.places ?? places,
    toxiproxy: `toxiproxy ${proxy.version} (${images.toxiproxy})`,
    agent: proxy.agent,
    members: ({ all }) => ({
      ...closed?.members,
      listeningPorts: (node) => listeningPortsOf((closed?.keepers ?? all).get(node)!, network),
      async directlyConnected() {
        const owners = closed?.keepers ?? all;
        const running = serviceNodes(spec.topology).map(
          (node) => [node, owners.get(node)!] as const,
        );
        return directlyConnected(await hostedNodes(new Map(running), network));
      },
    }),
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}
