/**
 * Extends links to datagrams in the host's network or on a Docker bridge. Only those that are sent
 * to a node's name and a declared port pass through dsp there. Others cannot be observed, so the
 * nodes' open UDP ports tell where a fault may have missed some.
 */
import { messageOf } from '../../../core/errors.ts';
import type { Remote } from '../../../core/host/rpc.ts';
import { clientsHost, type Link, type NodeId } from '../../../core/model/ids.ts';
import { roleOf, serviceNodes } from '../../../core/model/topology.ts';
import type { ClusterSpec } from '../../../core/seams/runtime.ts';
import type { SeenTraffic } from '../../../core/seams/traffic.ts';
import type { DatagramProxy, DatagramRoute } from '../../../network/datagrams/proxy.ts';
import type { OpenLinks, ProxyAddresses } from '../../../network/links/links.ts';
import { datagramFaults, needsAny } from './fault-kinds.ts';
import { exchangesDatagrams, hasSentDatagrams, udpPortsOf } from './seen.ts';

export interface SharedNetwork {
  readonly proxyAddresses: (link: Link) => readonly ProxyAddresses[];
  /** The UDP ports of the node that its links lead to. */
  readonly carriedPorts: (node: NodeId) => readonly number[];
  /** Whether a datagram to a node's own IP address takes no link. */
  readonly canBeBypassed: boolean;
  /** Called only if there are ports to carry. Throws why there can be no proxy. */
  readonly startProxy: () => Remote<DatagramProxy>;
  /** The UDP ports that the node has open for other nodes. */
  readonly openPorts: (node: NodeId) => Promise<readonly number[]>;
}

/** Each link needs a socket for each port, and a Compose file may publish a range of thousands. */
const socketsMax = 4096;

export async function withDatagramProxy(
  links: OpenLinks,
  network: SharedNetwork,
  spec: ClusterSpec,
): Promise<OpenLinks> {
  const proxy = await openProxy(network, spec).catch((error: unknown) => {
    spec.warn?.(`the links do not carry ports.udp: ${messageOf(error)}`);
    return undefined;
  });
  const readTraffic = async (): Promise<readonly SeenTraffic[]> =>
    (await proxy?.seenTraffic(spec.topology.nodes)) ?? [];
  const openPorts = new Map<NodeId, readonly number[]>();
  let seen: readonly SeenTraffic[] = [];

  // Once for each node, because it is slow in a container. A node that is down is read next time.
  async function readOpenPorts(node: NodeId): Promise<void> {
    if (!openPorts.has(node)) openPorts.set(node, await network.openPorts(node));
  }

  async function refresh(): Promise<void> {
    await Promise.allSettled(serviceNodes(spec.topology).map(readOpenPorts));
    seen = await readTraffic();
  }

  function blindSpotAt(node: NodeId): string | undefined {
    const ports = [...udpPortsOf(spec, node), ...(openPorts.get(node) ?? [])];
    if (ports.length === 0) return undefined;
    const undeclared = ports.find((port) => !network.carriedPorts(node).includes(port));
    if (undeclared !== undefined)
      return `${node} listens at UDP port ${undeclared}, which a shared network carries only if it is in ports.udp`;
    if (proxy === undefined) return `the links do not carry UDP port ${ports[0]} of ${node}`;
    // A leader may only send, so a datagram to any member of the role shows that names are used.
    const members = roleOf(spec.topology, node)!.nodes;
    if (!network.canBeBypassed || seen.some(({ to }) => members.includes(to))) return undefined;
    return `none has reached UDP port ${ports[0]} of ${node} through a link, and those to its IP address bypass the links`;
  }

  return {
    ...links,
    datagrams: {
      async prepare() {
        if (needsAny(spec, datagramFaults)) await refresh();
      },
      refresh,
      carries: (pair) => exchangesDatagrams(seen, pair),
      probe: (pair, timeoutMs, bytesMin) => proxy!.probe(pair, timeoutMs, bytesMin),
      blindSpot: ({ from, to }) =>
        from === clientsHost || to === clientsHost ? undefined : blindSpotAt(to),
    },
    seenTraffic: async () => [...(await links.seenTraffic()), ...(await readTraffic())],
    wasUsed: async (link, kind) =>
      (await links.wasUsed(link, kind)) ||
      (datagramFaults.includes(kind) && hasSentDatagrams(await readTraffic(), link)),
    async install(pair, fault) {
      if (datagramFaults.includes(fault.kind)) await proxy?.install(pair, fault);
      await links.install(pair, fault);
    },
    async heal(pair, kinds) {
      await links.heal(pair, kinds);
      await proxy?.heal(kinds ?? datagramFaults, pair);
    },
    async healAll(kinds) {
      await links.healAll(kinds);
      await proxy?.heal(kinds ?? datagramFaults);
    },
  };
}

async function openProxy(
  { proxyAddresses, carriedPorts, startProxy }: SharedNetwork,
  spec: ClusterSpec,
): Promise<Remote<DatagramProxy> | undefined> {
  const routes = spec.topology.links
    .filter(({ from }) => from !== clientsHost)
    .map((link): DatagramRoute => {
      const { listen, upstream } = proxyAddresses(link)[0]!;
      const ports = [...new Set(carriedPorts(link.to))];
      return { link, listenHost: listen.host, upstreamHost: upstream.host, ports };
    });
  const socketCount = routes.reduce((sum, { ports }) => sum + ports.length, 0);
  if (socketCount === 0) return undefined;
  if (socketCount > socketsMax) throw new Error(`they would need more than ${socketsMax} sockets`);
  const proxy = startProxy();
  await proxy.open(routes, spec.seed);
  return proxy;
}
