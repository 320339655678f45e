/**
 * Lists the TCP connections and listening ports of a container, by reading `/proc/net/tcp` with the
 * container's own `cat`. dsp uses this to detect nodes that bypass its proxies (links).
 */
import { text } from 'node:stream/consumers';
import type { NodeId } from '../../core/model/ids.ts';
import type { TransportProtocol } from '../../core/seams/traffic.ts';
import type { HostedNode } from '../direct-connections.ts';
import { backlogAt, listenersAt, readTcpTable, udpReceiversAt } from '../tcp-table.ts';
import type { RunningContainer } from './container.ts';
import type { RunNetwork } from './network.ts';

/**
 * For each node, its container's own IP address and a way to list the hosts that it is connected
 * to.
 */
export const hostedNodes = async (
  containers: ReadonlyMap<NodeId, RunningContainer>,
  { name }: RunNetwork,
): Promise<ReadonlyMap<NodeId, HostedNode>> =>
  new Map(
    await Promise.all(
      [...containers].map(
        async ([node, running]) => [node, await hostedContainer(running, name)] as const,
      ),
    ),
  );

/** The container as its peers could reach it without a link: by its own address in the network. */
async function hostedContainer(
  { container }: RunningContainer,
  network: string,
): Promise<HostedNode> {
  const { NetworkSettings } = await container.inspect();
  return {
    host: NetworkSettings.Networks[network]!.IPAddress,
    connectedHosts: async () =>
      readTcpTable(await tablesIn(container)).map(({ remoteHost }) => remoteHost),
  };
}

export async function listeningPortsOf(
  running: RunningContainer,
  { name }: RunNetwork,
  otherHosts: readonly string[] = [],
): Promise<readonly number[]> {
  const { host } = await hostedContainer(running, name);
  return listenersAt(await tablesIn(running.container), host, ...otherHosts);
}

export async function openUdpPortsOf(
  running: RunningContainer,
  { name }: RunNetwork,
  otherHosts: readonly string[] = [],
): Promise<readonly number[]> {
  const { host } = await hostedContainer(running, name);
  const tables = await tablesIn(running.container, 'udp');
  return udpReceiversAt(tables, host, ...otherHosts).map(({ port }) => port);
}

export const portBacklogOf = async (
  { container }: RunningContainer,
  port: number,
): Promise<number> => backlogAt(await tablesIn(container), { port });

/**
 * Returns the kernel's socket tables. In an image without `cat` the output is an error message, in
 * which the parser finds no connections.
 */
async function tablesIn(
  container: RunningContainer['container'],
  protocol: TransportProtocol = 'tcp',
): Promise<string> {
  const Cmd = ['cat', `/proc/net/${protocol}`, `/proc/net/${protocol}6`];
  const reading = await container.exec({ Cmd, AttachStdout: true, Tty: true });
  return text(await reading.start({ Tty: true }));
}
