/**
 * How the controller (dsp's main process) reaches ports in a run's Docker network: published on
 * loopback, or, if the daemon does not share this host's loopback, by a tunnel.
 */
import type { NodeId } from '../../core/model/ids.ts';
import { clientPortsOf, roleAt } from '../../core/model/roles.ts';
import type { RunningContainer } from './container.ts';
import type { DockerRun } from './docker-run.ts';
import { openPortTunnel } from './port-tunnel.ts';

/** Maps the ports of containers to ports of 127.0.0.1. */
export interface PortAccess extends Disposable {
  ofProxy(port: number): number;
  /** `running` is the container that has the node's address. */
  ofNode(node: NodeId, running: RunningContainer, port: number): number;
  /** Aborted when the tunnel breaks. Absent without a tunnel. */
  readonly lost?: AbortSignal;
}

/** The ports that a container must publish: none if the controller connects by a tunnel. */
export const publishedPorts = (
  { daemon }: DockerRun,
  ports: readonly number[],
): readonly number[] => (daemon.sharesLoopback ? ports : []);

/**
 * Gives access to `proxyPorts` of the Toxiproxy container `proxy`, and to the nodes' client ports.
 * A tunnel ends in the helper container `agent`, which shares the network of `proxy`. `hostOf`
 * gives a node's name or address there.
 */
export async function accessPorts(
  { daemon, spec }: DockerRun,
  proxy: RunningContainer,
  proxyPorts: readonly number[],
  agent: RunningContainer,
  hostOf: (node: NodeId) => string,
): Promise<PortAccess> {
  if (daemon.sharesLoopback)
    return {
      ofProxy: (port) => proxy.hostPort(port),
      ofNode: (_, running, port) => running.hostPort(port),
      [Symbol.dispose]() {},
    };
  using opening = new DisposableStack();
  const tunnel = opening.use(await openPortTunnel(agent));
  const host = await ipAddressOf(proxy);
  const ofProxy = new Map<number, number>();
  for (const port of proxyPorts) ofProxy.set(port, await tunnel.forward(() => ({ host, port })));
  const ofNodes = new Map<string, number>();
  for (const node of spec.topology.nodes)
    for (const port of clientPortsOf(roleAt(spec, node).ports))
      ofNodes.set(`${node}:${port}`, await tunnel.forward(() => ({ host: hostOf(node), port })));
  const opened = opening.move();
  return {
    ofProxy: (port) => ofProxy.get(port)!,
    ofNode: (node, _, port) => ofNodes.get(`${node}:${port}`)!,
    lost: tunnel.lost,
    [Symbol.dispose]: () => opened.dispose(),
  };
}

/** The address of a container in its only network. */
export async function ipAddressOf({ container }: RunningContainer): Promise<string> {
  const { NetworkSettings } = await container.inspect();
  return Object.values(NetworkSettings.Networks)[0]!.IPAddress;
}
