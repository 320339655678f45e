/**
 * Connects containers for `--network own`: with the same separate network namespaces
 * (`../network/namespaces`) as servers that run as processes. An idle container, the keeper, holds
 * each node's namespace, and the node's container joins it.
 */
import type { NodeId } from '../../core/model/ids.ts';
import { fixedAddressOf, nodesOnOneHost } from '../../core/model/node-addresses.ts';
import { hostEntries, onlyIpv4Localhost } from '../network/host-entries.ts';
import { openNames } from '../network/names/open-names.ts';
import type { NetworkAddresses } from '../network/namespaces/addresses.ts';
import { inOwnNetwork } from '../network/namespaces/choice.ts';
import { inNetwork } from '../network/namespaces/namespaces.ts';
import { openNetwork } from '../network/namespaces/network.ts';
import { silentLossIn } from '../network/namespaces/silent-loss.ts';
import { portViewOf } from '../network/port-view.ts';
import { startLinks } from '../network/start-links.ts';
import { forwardIpv6Localhost } from '../network/views/ipv6-localhost.ts';
import type { Supervisor } from '../supervisor/supervisor.ts';
import type { ContainerNetworking } from './connected.ts';
import type { RunningContainer } from './container.ts';
import type { DockerRun } from './docker-run.ts';
import { joiningKeepers, startKeeper } from './keepers.ts';
import { pidOf } from './pid.ts';

/** Starts the keepers, builds the network between them, and starts Toxiproxy on this host. */
export async function connectDirectly(
  run: DockerRun,
  supervisor: Supervisor,
  signal: AbortSignal,
): Promise<ContainerNetworking> {
  const { spec } = run;
  await using starting = new AsyncDisposableStack();
  const onSpawn = (pid: number, description: string) => supervisor.started(pid, description);
  const keepers = new Map<NodeId, RunningContainer>();
  // Called by `openNetwork`. Returns a pid in each node's namespace.
  const openNodes = async (addresses: NetworkAddresses): Promise<ReadonlyMap<NodeId, number>> => {
    const hosts = hostEntries(
      spec,
      spec.topology.nodes,
      (each) => fixedAddressOf(spec, each) ?? addresses.of(each),
    );
    const opened = spec.topology.nodes.map(async (node) => {
      const keeper = await startKeeper(run, node, { network: 'none', hosts });
      keepers.set(node, keeper);
      return [node, await pidOf(keeper)] as const;
    });
    return new Map(await Promise.all(opened));
  };
  const network = starting.use(
    await openNetwork({ ...spec, asLocalhost: false, onSpawn, openNodes }),
  );
  for (const node of nodesOnOneHost(spec)) {
    const pid = network.namespaces.nodes.get(node)!;
    await inNetwork(pid, ['sh', '-c', onlyIpv4Localhost(`/proc/${pid}/root/etc/hosts`)]);
  }
  await forwardIpv6Localhost(spec, 'docker', network, onSpawn);
  const { addressPlan } = network;
  const { links, toxiproxy } = starting.use(
    await startLinks(spec, { toxiproxy: 'auto', addressPlan, network, onSpawn }, signal),
  );
  const nameFaults = await openNames(spec, 'docker', network);
  const { names } = nameFaults;
  const joinKeeper = await joiningKeepers(run, keepers);
  const started = starting.move();
  return {
    links,
    addressing: {
      networkSettings: joinKeeper,
      ipAddress: ({ to }) => names?.launchPlan.nodeIn(to).listenHost ?? network.advertised(to),
      advertised: network.advertised,
      address: (node) => addressPlan.node(node),
      client: (node) => (names?.launchPlan ?? addressPlan).client(node),
    },
    toxiproxy,
    nameFaults,
    keepers,
    setPower: silentLossIn(network),
    // A container has the hosts file of its keeper.
    beforeStart: async (node) =>
      names?.beforeStart(node, `/proc/${network.namespaces.nodes.get(node)!}/root/etc/hosts`),
    portView: () => portViewOf(spec, addressPlan, network),
    members: () => inOwnNetwork(network),
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}
