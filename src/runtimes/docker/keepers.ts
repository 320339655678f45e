/**
 * Starts keepers: idle containers that own the network namespaces of nodes.
 *
 * Docker gives a container a new network namespace at each start and runs it at once, which leaves
 * no time to add firewall rules. So each server joins the namespace of a keeper, which outlives the
 * server and is cut off from the outside before the server starts. A keeper also holds its node's
 * shared memory (`shared-memory.ts`).
 */
import { environmentError } from '../../core/errors.ts';
import type { Link, NodeId } from '../../core/model/ids.ts';
import { receiversOf } from '../../core/model/topology.ts';
import { hostnameOf, nodesOnOneHost } from '../../core/model/node-addresses.ts';
import { closeEgress, type Egress } from '../network/egress/egress.ts';
import { guardProgram } from '../network/egress/guard.ts';
import type { ContainerSpec } from './container-spec.ts';
import { type RunningContainer, startContainer } from './container.ts';
import { daemonMessage, isPodman } from './daemon.ts';
import { type DockerRun, dockerName, type NetworkedRun, sidecarSpec } from './docker-run.ts';
import { execProgram } from './exec.ts';
import type { ContainerAddressing } from './node-containers.ts';

export const keeperName = ({ runId }: DockerRun, node: NodeId): string =>
  dockerName(runId, `${node}-network`);

/**
 * Starts the keeper of one node. Its hosts file and resolver apply to all containers that share its
 * network.
 */
export const startKeeper = (
  run: DockerRun,
  node: NodeId,
  settings: Pick<ContainerSpec, 'network' | 'hosts' | 'ports' | 'capabilities' | 'sysctls'>,
): Promise<RunningContainer> =>
  startContainer(run.docker, {
    ...sidecarSpec(run, `network of ${node}`),
    name: keeperName(run, node),
    image: run.images.node,
    command: ['sleep', 'infinity'],
    hostname: hostnameOf(run.spec, node),
    noExternalDns: true,
    ipc: 'shareable',
    ...settings,
  });

export interface Keepers {
  readonly all: ReadonlyMap<NodeId, RunningContainer>;
  /** The keepers' addresses. Unlike a restarted node's, they stay the same for the whole run. */
  readonly ipAddresses: ReadonlyMap<NodeId, string>;
  readonly gateway: string;
  /** The nodes' addressing, changed so that each node's container joins its keeper. */
  readonly addressing: ContainerAddressing;
}

/** Returns a function that gives the settings with which a node's container joins its keeper. */
export async function joiningKeepers(
  { docker, spec }: DockerRun,
  keepers: ReadonlyMap<NodeId, RunningContainer>,
): Promise<ContainerAddressing['networkSettings']> {
  // Under Docker, a container that joins a network gets its host name too, and may not set another.
  // Podman does neither, so the name must be set.
  const needsHostname = await isPodman(docker);
  return (node) => ({
    network: `container:${keepers.get(node)!.container.id}`,
    ...(needsHostname && { hostname: hostnameOf(spec, node) }),
  });
}

/** Starts a keeper for each node, with the network settings that the node would have had. */
export async function startKeepers(
  run: NetworkedRun,
  addressing: ContainerAddressing,
  capabilities: readonly string[],
): Promise<Keepers> {
  const starts = run.spec.topology.nodes.map(async (node) => {
    const keeper = await startKeeper(run, node, {
      ...addressing.networkSettings(node),
      capabilities,
      // For `bridge-views.ts`. A container cannot change the setting once it runs.
      ...(nodesOnOneHost(run.spec).includes(node) && {
        sysctls: { 'net.ipv4.conf.all.route_localnet': '1' },
      }),
    });
    const { NetworkSettings } = await keeper.container.inspect();
    return { node, keeper, endpoint: NetworkSettings.Networks[run.network.name]! };
  });
  // Wait for all starts before a failure is thrown: a container that is still being created would
  // escape the clean-up.
  await Promise.allSettled(starts);
  const started = await Promise.all(starts);
  const all = new Map(started.map(({ node, keeper }) => [node, keeper]));
  return {
    all,
    ipAddresses: new Map(started.map(({ node, endpoint }) => [node, endpoint.IPAddress])),
    gateway: started[0]!.endpoint.Gateway,
    addressing: {
      ...addressing,
      networkSettings: await joiningKeepers(run, all),
      address: (node) => addressing.address(node, all.get(node)!),
    },
  };
}

/**
 * Blocks connections from the nodes to the outside, by running a guard program in each keeper,
 * which installs a firewall. The keepers need NET_ADMIN for that, but dsp needs no privilege on
 * this host.
 */
export function installEgressFirewall(
  run: NetworkedRun,
  { all, gateway, addressing }: Keepers,
): Promise<Egress> {
  const boundary = { subnet: run.network.subnet, hostAddress: gateway };
  // The address that the name `to` has on the node `from`. A node without a link from there has
  // none.
  const ipAddressOf = ({ from, to }: Link): string | undefined =>
    from === to || receiversOf(run.spec.topology, from).includes(to)
      ? addressing.ipAddress({ from, to })
      : undefined;
  return closeEgress(run.spec, boundary, ipAddressOf, (node, argument) =>
    execProgram(all.get(node)!, guardProgram, argument).catch((cause: unknown) => {
      throw environmentError(`cannot start the guard of ${node}: ${daemonMessage(cause)}`);
    }),
  );
}
