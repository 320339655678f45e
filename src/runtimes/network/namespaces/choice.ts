/**
 * Chooses the network of a run's servers: a separate one for each, where this host allows it. The
 * choice is made before any node starts, and nothing that a node does changes it.
 */
import { DspError, environmentError } from '../../../core/errors.ts';
import type { NetworkChoice } from '../../../core/model/plan.ts';
import { hasExternalRoles, startsNoNode, usesEnv } from '../../../core/model/roles.ts';
import type { AddressedCluster, Cluster, ClusterSpec } from '../../../core/seams/runtime.ts';
import type { Backend } from '../../cluster.ts';
import { isAddressProblem } from '../../error-line.ts';
import { listenersAt, tcpTablesOf } from '../../tcp-table.ts';
import { exposure } from '../exposure.ts';
import { noNetworks, requirements } from './available.ts';
import type { Network } from './network.ts';
import { NoSeparateNetworks } from './no-separate-networks.ts';
import { refuseReservedAddresses } from '../views/refusals.ts';

/**
 * `own`: a separate network for each node. `shared`: the fallback of `auto`, one network that the
 * runtime closes to the outside if it can. `host`: no isolation.
 */
export type ChosenNetwork = 'own' | 'shared' | 'host';

type Opened = Backend<AddressedCluster>;
type Open = (network: ChosenNetwork, resources: AsyncDisposableStack) => Promise<Opened>;

export interface RuntimeNetworks {
  /** The network that all nodes share if they have no separate ones, as messages name it. */
  readonly sharedName: string;
  /** Why that many nodes cannot have separate networks; undefined if they can. */
  readonly whyNot: (nodes: number) => string | undefined;
}

/**
 * Returns the function that opens the backend for `startCluster`. It calls `open` with separate
 * networks if possible. With `auto`, it falls back to a shared network, also if the set-up fails
 * halfway.
 */
export function inBestNetwork(
  spec: ClusterSpec,
  choice: NetworkChoice,
  open: Open,
  { sharedName, whyNot }: RuntimeNetworks = {
    sharedName: "the host's network",
    whyNot: noNetworks,
  },
): (resources: AsyncDisposableStack) => Promise<Opened> {
  return async (resources) => {
    refuseReservedAddresses(spec);
    // Opens a network that all nodes share, and warns if it is not isolated. `why` is the reason.
    const openShared = async (network: ChosenNetwork, why: string): Promise<Opened> => {
      const backend = await open(network, resources);
      const cluster = { ...backend.cluster, network: `all nodes use ${sharedName}: ${why}` };
      if (backend.isolated === true) return { ...backend, cluster };
      const remedy = network === 'shared' ? `; isolation needs ${requirements}` : '';
      spec.warn?.(`this run is not isolated (${why}): ${exposure}${remedy}`);
      if (network === 'host') return { ...backend, cluster };
      const explain = async (error: unknown) =>
        withRemedy(error, `all nodes share ${sharedName} (${why})`);
      return { ...backend, cluster: { ...cluster, explain } };
    };
    // dsp's own demo programs (`usesEnv`) need no isolation, and nor does a run that starts no
    // node.
    if (usesEnv(spec.system) || startsNoNode(spec.system)) return open('host', resources);
    // A role with `addresses` runs outside dsp.
    if (hasExternalRoles(spec.system)) return openShared('host', 'a role has addresses');
    if (choice === 'host') return openShared('host', '--network host');
    const why = whyNot(spec.topology.nodes.length);
    if (why !== undefined && choice === 'own')
      throw environmentError(`cannot give each node a separate network: ${why}`);
    if (why !== undefined) return openShared('shared', why);
    // The attempt has its own stack, so that its remains can be removed before the fallback.
    const attempt = resources.use(new AsyncDisposableStack());
    try {
      return await open('own', attempt);
    } catch (error) {
      if (!(error instanceof NoSeparateNetworks) || choice === 'own') throw error;
      await attempt.disposeAsync();
      return openShared('shared', error.why);
    }
  };
}

/** Adds advice to the error of a server that could not listen in a shared network. */
function withRemedy(error: unknown, cause: string): unknown {
  if (!(error instanceof DspError) || !isAddressProblem(error.message)) return error;
  const hint = `${cause}: listen on listenHost, or provide what separate networks need: ${requirements}`;
  return environmentError(error.message, hint, error);
}

/** The properties of the `Cluster` object for a run in which each node has a separate network. */
export const inOwnNetwork = ({
  egress,
  listenHostsOf,
  namespaces,
}: Network): Required<
  Pick<Cluster, 'network' | 'explain' | 'blockedCalls' | 'listeningPorts'>
> => ({
  network: 'each node has a separate network',
  listeningPorts: async (node) =>
    listenersAt(tcpTablesOf(namespaces.nodes.get(node)!), ...listenHostsOf(node)),
  ...egress.members,
});
