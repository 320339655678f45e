/**
 * The `process` runtime: nodes are processes on this host, links are Toxiproxy proxies.
 *
 * Start order: supervisor, network, Toxiproxy, all links, nodes. They are stopped in reverse order
 * by one stack of disposables, both after a failed start and at the end of the run.
 */
import { mkdirSync } from 'node:fs';
import type { NodeId } from '../../core/ids.ts';
import type { Plan } from '../../core/plan.ts';
import { present } from '../../core/present.ts';
import type { AddressedCluster, ClusterSpec, Runtime } from '../../core/seams/runtime.ts';
import type { System } from '../../core/seams/system.ts';
import { hostClock, hostDate } from '../../core/time.ts';
import { hasHostFaults, runtimeTraits } from '../capabilities.ts';
import { clientsBy } from '../clients-by.ts';
import { emptyFolder, hasFileNewerThan } from '../disks/model/empty-folder.ts';
import { markDisks } from '../leftovers/disks.ts';
import { type HostFaultInjector, injectHostFaults } from '../host-faults.ts';
import {
  type Asking,
  atTheirAddresses,
  dataSince,
  launchedNodes,
  nodeFolder,
  type Launch,
} from '../nodes.ts';
import { besideLinks } from './beside-links.ts';
import { clocksOfServers } from '../clocks/clocks.ts';
import { nodeVersions } from '../versions.ts';
import { commandOf, dataFolderOf } from './commands.ts';
import { disksOfServers } from '../disks/served/disks-of-servers.ts';
import { refuseFewFiles } from './file-limit.ts';
import { noHostsFile } from './hosts-file.ts';
import { startNode, type NodeProcess } from './node-process.ts';
import { inBestNetwork, inOwnNetwork } from '../network/namespaces/choice.ts';
import { openNetwork } from '../network/namespaces/network.ts';
import { hostsOfTheirOwn, type Places, portsOfOneHost } from '../network/places.ts';
import { startLinks } from '../network/start-links.ts';
import { superviseRun } from '../supervisor/supervisor.ts';

/** Why this system's nodes cannot run as processes on this host; undefined if they can. */
export function notAProcess(
  { name, node }: System,
  { nemeses }: Pick<Plan, 'nemeses'> = { nemeses: [] },
): string | undefined {
  if (node.kind === 'program') return undefined;
  if (nemeses.includes('upgrade') && !node.next?.command && !node.next?.environment)
    return `the next version of ${name} has no command or environment, so it runs in containers only`;
  if (node.command === undefined)
    return `${name} has an image and no command, so it runs in containers only`;
  const why = noHostsFile();
  return why === undefined ? undefined : `the links of ${name} cannot be separated: ${why}`;
}

/** Never aborts: if the host is lost, so is the controller. */
const neverLost = new AbortController();

type Planned = Pick<Plan, 'toxiproxy'> & Partial<Pick<Plan, 'concurrency' | 'network'>>;

/**
 * Uses the plan's Toxiproxy, and checks the limit of open files for the plan's number of clients.
 */
export function processRuntime(plan: Planned): Runtime<AddressedCluster> {
  return {
    name: 'process',
    capabilities: runtimeTraits.process.capabilities,
    clock: hostClock,
    isVirtual: false,
    date: hostDate,
    start: (spec, signal) => startCluster(spec, plan, signal),
  };
}

async function startCluster(
  spec: ClusterSpec,
  planned: Planned,
  signal: AbortSignal,
): Promise<AddressedCluster> {
  refuseFewFiles(spec.topology.links.length, planned.concurrency ?? 0);
  return inBestNetwork(spec, planned.network ?? 'auto', (network) =>
    startNodes(spec, planned, network, signal),
  );
}

async function startNodes(
  spec: ClusterSpec,
  { toxiproxy, network: asked }: Planned,
  choice: 'own' | 'host',
  signal: AbortSignal,
): Promise<AddressedCluster> {
  await using starting = new AsyncDisposableStack();
  for (const node of spec.topology.nodes)
    mkdirSync(nodeFolder(spec.runFolder, node), { recursive: true });
  const { node: kind } = spec.system;
  if (!spec.keepDisks) markDisks(spec.runFolder);
  const supervisor = starting.use(superviseRun(spec.runFolder));
  const onSpawn = (pid: number, what: string) => supervisor.started(pid, what);
  const network =
    kind.kind === 'server' && choice === 'own'
      ? starting.use(
          await openNetwork({
            topology: spec.topology,
            ports: kind.ports,
            // Configurations that work in the host's network also work in this one.
            asLocalhost: asked !== 'own',
            onSpawn,
          }),
        )
      : undefined;
  const own = network && inOwnNetwork(network);
  const places = network?.places ?? (await placesOnHost(spec));
  const { links, toxiproxy: proxy } = starting.use(
    await startLinks(spec, { toxiproxy, places, network, onSpawn }, signal),
  );
  const processes = new Map<NodeId, NodeProcess>();
  const host = hostFaultsOfPrograms(spec);
  const clocks = starting.use(clocksOfServers(spec));
  const disks = starting.use(disksOfServers(spec, supervisor));
  const versions = nodeVersions(spec);
  const launch: Launch = async (node) => {
    const command = commandOf(versions.specOf(node), places, node, supervisor.temporaryFolder);
    const started = startNode((await disks?.mounted(command)) ?? command, supervisor);
    processes.set(node, started);
    clocks?.started(node, started.pid);
    return started;
  };
  const asking = { ...atTheirAddresses(spec), ...emptyingFolders(spec), ...(host ?? disks) };
  const nodes = starting.use(launchedNodes(spec, launch, asking));
  await nodes.startAll(signal).catch(async (error: unknown) => {
    throw own === undefined ? error : await own.explain(error);
  });
  clocks?.check();
  const started = starting.move();
  return {
    clock: hostClock,
    topology: spec.topology,
    nodes,
    links,
    versions,
    ...present({ clocks: clocks ?? host?.clocks, disks: (host ?? disks)?.disks(nodes) }),
    hasOtherStorage: kind.kind === 'server',
    afterSetUp: async () => disks?.settle(),
    ...own,
    // In a network of its own, a node has no way around the links.
    ...(network === undefined && besideLinks(spec, places, processes)),
    toxiproxy: proxy,
    ...clientsBy(spec.system, spec.topology.nodes, (node) => places.client(node)),
    lost: neverLost.signal,
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}

const hostFaultsOfPrograms = (spec: ClusterSpec): HostFaultInjector | undefined =>
  spec.system.node.kind === 'program' && hasHostFaults(spec)
    ? injectHostFaults({ ...spec.topology, seed: spec.seed }, (node) => dataFolderOf(spec, node))
    : undefined;

const emptyingFolders = (spec: ClusterSpec): Pick<Asking, 'emptyDisk'> => ({
  async emptyDisk(node, readyAt) {
    const folder = dataFolderOf(spec, node);
    const hasData = hasFileNewerThan(folder, dataSince(spec, readyAt));
    emptyFolder(folder);
    return hasData;
  },
});

const placesOnHost = ({ system: { node }, topology }: ClusterSpec): Promise<Places> =>
  node.kind === 'program' ? portsOfOneHost(topology) : hostsOfTheirOwn(topology, node.ports);
