/** Lists the TCP connections of a container with the container's own `cat`. */
import { text } from 'node:stream/consumers';
import type { NodeId } from '../../core/model/ids.ts';
import type { HostedNode } from '../direct-connections.ts';
import { readTcpTable } from '../tcp-table.ts';
import type { RunningContainer } from './container.ts';
import type { RunNetwork } from './network.ts';

/** The nodes as their peers could reach them without a link. */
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
    async connectedHosts() {
      // In an image without `cat` the output is an error message, which has no connections.
      const reading = await container.exec({
        Cmd: ['cat', '/proc/net/tcp', '/proc/net/tcp6'],
        AttachStdout: true,
        Tty: true,
      });
      const table = await text(await reading.start({ Tty: true }));
      return readTcpTable(table).map(({ remoteHost }) => remoteHost);
    },
  };
}
