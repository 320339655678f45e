/**
 * Docker gives a container a new network at each start, and lets it run at once. So each server
 * joins the network of a keeper: a container that outlives it, and was closed to the outside first.
 */
import { PassThrough } from 'node:stream';
import { environmentError } from '../../core/errors.ts';
import type { Link, NodeId } from '../../core/model/ids.ts';
import { receiversOf } from '../../core/model/topology.ts';
import { closeEgress, type Egress } from '../network/egress/egress.ts';
import { type GuardProcess, guardProgram } from '../network/egress/guard.ts';
import { nodeFlags } from '../node-flags.ts';
import { type ContainerSpec, type RunningContainer, startContainer } from './container.ts';
import { daemonSaid } from './daemon.ts';
import { type DockerRun, nameOf, type NetworkedRun, sidecarSpec } from './docker-run.ts';
import type { ContainerPlaces } from './node-containers.ts';
import { pathInImage } from './node-image.ts';

export const keeperName = ({ runId }: DockerRun, node: NodeId): string =>
  nameOf(runId, `${node}-network`);

/** Its hosts file and resolver are those of all containers that share its network. */
export const startKeeper = (
  run: DockerRun,
  node: NodeId,
  settings: Pick<ContainerSpec, 'network' | 'hosts' | 'ports' | 'capabilities'>,
): Promise<RunningContainer> =>
  startContainer(run.docker, {
    ...sidecarSpec(run, `network of ${node}`),
    name: keeperName(run, node),
    image: run.images.node,
    command: ['sleep', 'infinity'],
    hostname: node,
    noExternalDns: true,
    ...settings,
  });

export interface ClosedBridge extends Egress {
  readonly keepers: ReadonlyMap<NodeId, RunningContainer>;
  readonly places: ContainerPlaces;
}

/** Puts keepers in the nodes' places in a network of Docker. Needs no privilege on this host. */
export async function closeBridge(run: NetworkedRun, open: ContainerPlaces): Promise<ClosedBridge> {
  const starts = run.spec.topology.nodes.map(async (node) => {
    const settings = { ...open.in(node), capabilities: ['NET_ADMIN'] };
    return [node, await startKeeper(run, node, settings)] as const;
  });
  // A container that is still being created would escape the clean-up after a failure.
  await Promise.allSettled(starts);
  const keepers = new Map(await Promise.all(starts));
  const { NetworkSettings } = await [...keepers.values()][0]!.container.inspect();
  const { name, subnet } = run.network;
  const boundary = { subnet, hostAddress: NetworkSettings.Networks[name]!.Gateway };
  const ipAddressOf = ({ from, to }: Link): string | undefined =>
    from === to || receiversOf(run.spec.topology, from).includes(to)
      ? open.ipAddress({ from, to })
      : undefined;
  const egress = await closeEgress(run.spec, boundary, ipAddressOf, (node, argument) =>
    execGuard(keepers.get(node)!, argument).catch((cause: unknown) => {
      throw environmentError(`cannot start the guard of ${node}: ${daemonSaid(cause)}`);
    }),
  );
  const places: ContainerPlaces = {
    ...open,
    in: (node) => ({ network: `container:${keepers.get(node)!.container.id}` }),
    address: (node) => open.address(node, keepers.get(node)!),
  };
  return { ...egress, keepers, places };
}

async function execGuard({ container }: RunningContainer, argument: string): Promise<GuardProcess> {
  const exec = await container.exec({
    Cmd: ['node', ...nodeFlags, pathInImage(guardProgram), argument],
    AttachStdin: true,
    AttachStdout: true,
    AttachStderr: true,
  });
  const stream = await exec.start({ hijack: true, stdin: true });
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  container.modem.demuxStream(stream, stdout, stderr);
  const end = (): void => [stdout, stderr].forEach((each) => each.end());
  stream.once('end', end).once('close', end);
  return { stdin: stream, stdout, stderr };
}
