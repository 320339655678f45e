/**
 * Starts a cluster, in any runtime. A runtime supplies a backend: its network, a way to launch one
 * node, and its faults of clocks and disks. What the backend opens is stopped in reverse order,
 * both after a failed start and at the end of the run.
 *
 * A `lost` signal is aborted when a resource that the run depends on has disappeared. A link is the
 * route from one host to another, on which network faults are injected.
 */
import { clientsHost, type HostId, type NodeId } from '../core/model/ids.ts';
import { present } from '../core/data/present.ts';
import { withServices } from '../core/model/topology.ts';
import type { Clocks } from '../core/seams/host-faults.ts';
import type { Cluster, ClusterSpec } from '../core/seams/runtime.ts';
import { usesEnv } from '../core/model/roles.ts';
import type { HealthChecks } from './health.ts';
import { type FoldersOf, watchNodeStorage } from './node-storage.ts';
import { launchedNodes, nodeFolder, type DiskInjector } from './nodes.ts';
import type { Launch } from './running-node.ts';
import { directoryOf, type KnownAddresses } from './network/advertised/directory.ts';
import { redirectUserCode } from './network/advertised/redirect.ts';
import { withListeningPorts } from './wrong-port.ts';

/** The members of a cluster that `startCluster` builds the same way for every runtime. */
type Common =
  | 'topology'
  | 'nodes'
  | 'clientRoutes'
  | 'clocks'
  | 'disks'
  | 'afterSetUp'
  | typeof Symbol.asyncDispose;

export interface Backend<Started extends Cluster = Cluster> {
  readonly launch: Launch;
  readonly health: HealthChecks;
  /** Present if clients use this host's sockets, which are then led to what nodes advertise. */
  readonly addresses?: KnownAddresses;
  /** A node's folders on this host, which must not vanish. */
  readonly foldersOf?: FoldersOf;
  /** Whether TCP connections of nodes reach only the cluster and `System.outside`. */
  readonly isolated?: boolean;
  /** Removes everything from the disk of a dead node, unless `disks` does. */
  readonly emptyDisk: DiskInjector['emptyDisk'];
  /**
   * `check` throws if a node runs a program whose clock cannot be skewed. Aborting `lost` also
   * aborts the cluster's `lost`.
   */
  readonly clocks: (Clocks & { check?(): Promise<void>; readonly lost?: AbortSignal }) | undefined;
  readonly disks: DiskInjector | undefined;
  /** The rest of the cluster: its links, its clients, and what its network can detect. */
  readonly cluster: Omit<Started, Common>;
  /** Awaited before the nodes of a running cluster are stopped. */
  beforeStop?(): Promise<void>;
}

/** Resolves when all nodes are ready. `open` creates the backend and registers its resources. */
export async function startCluster<Started extends Cluster>(
  spec: ClusterSpec,
  open: (resources: AsyncDisposableStack) => Promise<Backend<Started>>,
  signal: AbortSignal,
): Promise<Started> {
  await using starting = new AsyncDisposableStack();
  const backend = await open(starting);
  const directory =
    backend.addresses && !usesEnv(spec.system) ? directoryOf(spec, backend.addresses) : undefined;
  if (directory) starting.use(redirectUserCode(directory));
  const observed = observedLaunch(spec, backend);
  const { health, emptyDisk, clocks, disks, cluster } = backend;
  const launch = disks?.firstStarts?.withCrash(observed, disks.emptyDisk, signal) ?? observed;
  const { explain, lost: backendLost, links, foreignPathOf } = cluster as Omit<Cluster, Common>;
  const losses = [clocks?.lost, spec.storage?.lost, spec.failed].filter(
    (each) => each !== undefined,
  );
  const lost = losses.length === 0 ? backendLost : AbortSignal.any([backendLost, ...losses]);
  for (const node of spec.topology.nodes)
    starting.use(spec.storage?.watch(nodeFolder(spec.runFolder, node), `the folder of ${node}`));
  const storageWatch = starting.use(watchNodeStorage(spec, launch, backend.foldersOf));
  const nodes = starting.use(
    launchedNodes(spec, storageWatch.launch, health, disks ?? { emptyDisk }, (node) => {
      storageWatch.onReady(node);
      disks?.firstStarts?.onReady(node);
    }),
  );
  const checkGuarded = (node: NodeId): Promise<void> =>
    spec.guard!.check(
      { node, address: nodes.address!(node), foreignPath: foreignPathOf?.(node) },
      'at-start',
    );
  try {
    await nodes.startAll(AbortSignal.any([signal, lost]), checkGuarded);
  } catch (error) {
    if (spec.onFailedStart && !signal.aborted && !lost.aborted)
      await spec.onFailedStart(cluster as Omit<Cluster, Common>);
    // Prefer the most specific cause: a failed clock tracer, then traffic that could not be
    // decrypted, then the backend's explanation.
    clocks?.lost?.throwIfAborted();
    if (spec.decrypts && !signal.aborted && !lost.aborted)
      await links.wire?.requireDecrypted(error);
    const { listeningPorts } = cluster as Omit<Cluster, Common>;
    const named = await withListeningPorts(error, spec, listeningPorts);
    throw (await explain?.(named)) ?? named;
  }
  await clocks?.check?.();
  const started = starting.move();
  const injectors = present({
    clocks,
    clientRoutes: directory?.list.bind(directory),
    disks: disks?.disks(nodes),
    afterSetUp: disks?.settle?.bind(disks),
  });
  const common: Pick<Cluster, Common> = {
    topology: withServices(spec.topology, nodes.ids),
    nodes,
    ...injectors,
    async [Symbol.asyncDispose]() {
      await backend.beforeStop?.();
      await started.disposeAsync();
    },
  };
  // Jobs are nodes that run once during startup. They have finished, so their links are left out.
  const isUp = (host: HostId) => host === clientsHost || nodes.ids.includes(host);
  const all = links.all.filter(({ from, to }) => isUp(from) && isUp(to));
  return { ...(cluster as Started), ...common, lost, links: { ...links, all } };
}

/** Reports the nodes' addresses and every launch, also those that a restart policy repeats. */
function observedLaunch(
  { observer, topology }: ClusterSpec,
  { launch, addresses }: Pick<Backend, 'launch' | 'addresses'>,
): Launch {
  if (observer === undefined) return launch;
  const listening = topology.roles.filter(({ listens, external }) => listens && !external);
  for (const node of listening.flatMap(({ nodes }) => nodes))
    if (addresses?.advertised) observer.onAddress(node, addresses.advertised(node));
  return (node) => {
    observer.onLaunch(node);
    return launch(node);
  };
}

/** The `lost` signal of a cluster that depends on no resource that could disappear. */
export const neverLost: AbortSignal = new AbortController().signal;
