/**
 * The `process` runtime: nodes are processes on this host, and the links between them are Toxiproxy
 * proxies. Start order: supervisor, network, Toxiproxy, all links, nodes.
 *
 * A run uses either its `own` network, with separate namespaces, or the host's. `usesEnv` is true
 * for dsp's own demo programs, which simulate clock and disk faults themselves and need no
 * namespaces. Third-party servers get those faults from a tracer and from FUSE disks.
 */
import { mkdirSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { diskModelOf } from '../../core/faults/disk-model.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { Plan } from '../../core/model/plan.ts';
import {
  hasExternalRoles,
  nameOfRole,
  roleAt,
  startsNoNode,
  usesEnv,
} from '../../core/model/roles.ts';
import type { AddressedCluster, ClusterSpec, Runtime } from '../../core/seams/runtime.ts';
import type { System } from '../../core/seams/system.ts';
import { hostClock, hostDate } from '../../core/time.ts';
import { rawPathOf } from '../../store/raw-logs.ts';
import { clientMembers } from '../addresses.ts';
import { AssertionFiles } from '../assertions/real-nodes.ts';
import { hasHostFaults } from '../capabilities.ts';
import { clocksOfServers } from '../clocks/clocks.ts';
import { withoutLeakDetection } from '../clocks/leak-sanitizer.ts';
import { startCluster, type Backend } from '../cluster.ts';
import { Machines, powerLossGaps } from '../disks/machines.ts';
import { emptyFolder, hasFileNewerThan } from '../disks/model/empty-folder.ts';
import { disksOfServers, type DisksOfServers } from '../disks/served/disks-of-servers.ts';
import { addressPlanWithExternal } from '../external/address-plan.ts';
import { externalLauncher } from '../external/node.ts';
import { keepVolumes } from '../files/keep-volumes.ts';
import { privateFilesOf, type PrivateFiles } from '../files/private-files.ts';
import type { Views } from '../files/views.ts';
import { directHealthChecks } from '../health.ts';
import { injectHostFaults, type HostFaultInjector } from '../host-faults.ts';
import { markDisks } from '../leftovers/disks.ts';
import { loopbackPerNode, portsOfOneHost, type AddressPlan } from '../network/address-plan.ts';
import { openNames } from '../network/names/open-names.ts';
import { inBestNetwork, inOwnNetwork, type ChosenNetwork } from '../network/namespaces/choice.ts';
import { openNetwork, type Network } from '../network/namespaces/network.ts';
import { silentLossIn } from '../network/namespaces/silent-loss.ts';
import { portViewOf } from '../network/port-view.ts';
import { startLinks } from '../network/start-links.ts';
import { forwardIpv6Localhost } from '../network/views/ipv6-localhost.ts';
import { refuseWithoutViews } from '../network/views/refusals.ts';
import { dataSince, nodeFolder } from '../nodes.ts';
import { unavailableClocks, unavailableDisks, withoutUnavailable } from '../optional-faults.ts';
import { superviseRun, type Supervisor } from '../supervisor/supervisor.ts';
import { refuseStrays } from '../user-databases/refuse-strays.ts';
import { nodeVersions } from '../versions.ts';
import { dataFolderOf, nodeCommandOf } from './commands.ts';
import { withDatagramsOnHost } from './datagrams.ts';
import { refuseFewFiles } from './file-limit.ts';
import { foreignPathIn, type RunStorage } from './foreign-files.ts';
import { hostUseOf } from './host-use.ts';
import { hasHostsFiles, noHostsFile } from './hosts-file.ts';
import { linkBypassChecks } from './link-bypass.ts';
import { whyNoNewClock } from './new-boot.ts';
import { startNodeProcess, type NodeCommand, type NodeProcess } from './node-process.ts';
import { openNodeViews, viewOfNode } from './node-views.ts';
import { addOutsideHosts } from './outside-hosts.ts';
import { addressPlanForServices, forbidsNetworks } from './service-ports.ts';
import { openSharedMemory, type SharedMemory } from './shared-memory.ts';
import { withSnapshots } from './snapshots.ts';
import { clusterRoleOf, namesWarning, refuseHostServers } from './without-namespaces.ts';

/** Why this system's nodes cannot run as processes on this host; undefined if they can. */
export function notAProcess(
  system: System,
  { nemeses }: Pick<Plan, 'nemeses'> = { nemeses: [] },
): string | undefined {
  if (usesEnv(system) || startsNoNode(system)) return undefined;
  for (const [role, { command, next, external, service, image }] of Object.entries(system.roles)) {
    if (external !== undefined) continue;
    const name = nameOfRole(system, role);
    if (nemeses.includes('upgrade') && next && !next.command && !next.environment)
      return `the next version of ${name} has no command or environment, so it runs in containers only`;
    if (command !== undefined) continue;
    const unless = service && image ? `, unless compose.programs names a program for ${image}` : '';
    return `${name} has an image and no command, so it runs in containers only${unless}`;
  }
  // The members of a replicated role need a hosts file each, so that they reach each other through
  // their links.
  const why = noHostsFile();
  const cluster = process.platform === 'linux' ? clusterRoleOf(system) : system.name;
  if (why === undefined || cluster === undefined) return undefined;
  return `the links of ${cluster} cannot be separated: ${why}; dsp container sweep runs where they can`;
}

type Planned = Pick<Plan, 'toxiproxy'> & Partial<Pick<Plan, 'concurrency' | 'network'>>;

/**
 * Uses the plan's Toxiproxy, and checks the limit of open files for the plan's number of clients.
 */
export function processRuntime(plan: Planned): Runtime<AddressedCluster> {
  return {
    name: 'process',
    clock: hostClock,
    isVirtual: false,
    date: hostDate,
    async start(wanted, signal) {
      refuseFewFiles(wanted.topology.links.length, plan.concurrency ?? 0);
      const unavailable = {
        ...(await unavailableClocks(wanted, 'processes')),
        ...(await unavailableDisks(wanted, signal)),
      };
      const spec = withoutUnavailable(wanted, unavailable);
      const open = inBestNetwork(spec, plan.network ?? 'auto', (choice, resources) =>
        openBackend(spec, plan, choice, resources, signal),
      );
      const cluster = await startCluster(spec, open, signal);
      return { ...cluster, unavailable: { ...unavailable, ...cluster.unavailable } };
    },
  };
}

async function openBackend(
  spec: ClusterSpec,
  { toxiproxy, network: requested }: Planned,
  choice: ChosenNetwork,
  resources: AsyncDisposableStack,
  signal: AbortSignal,
): Promise<Backend<AddressedCluster>> {
  const { system, topology, runFolder } = spec;
  refuseStrays(spec, 'process', choice === 'own');
  if (choice !== 'own') refuseWithoutViews(spec, 'process');
  const whyNoMounts = whyNoMountsFor(spec);
  if (whyNoMounts !== undefined) {
    await refuseHostServers(spec, whyNoMounts);
    spec.warn?.(namesWarning);
  }
  for (const node of topology.nodes) mkdirSync(nodeFolder(runFolder, node), { recursive: true });
  if (!spec.keepDisks) markDisks(runFolder);
  const supervisor = resources.use(superviseRun(runFolder));
  const onSpawn = (pid: number, what: string) => supervisor.started(pid, what);
  const network =
    choice === 'own' ? await openOwnNetwork(spec, requested, onSpawn, resources) : undefined;
  const { names, unavailable } = await openNames(spec, 'process', network);
  const addressPlan = network?.addressPlan ?? (await addressPlanOnHost(spec, resources, signal));
  const { links: proxied, toxiproxy: proxy } = resources.use(
    await startLinks(
      spec,
      { toxiproxy, addressPlan, network, mayForward: spec.mayForwardLinks, onSpawn },
      signal,
    ),
  );
  const processes = new Map<NodeId, NodeProcess>();
  const launcherFailed = new AbortController();
  const onLauncherFailure = (error: Error): void => launcherFailed.abort(error);
  const links = network
    ? proxied
    : await withDatagramsOnHost(proxied, spec, { addressPlan, processes, onSpawn }, resources);
  const programFaults = hostFaultsOfPrograms(spec);
  const clocks = resources.use(await clocksOfServers(spec));
  const machines = new Machines(spec, network && silentLossIn(network));
  const { views, files, disks, memory, memoryGap } = await openStorage(
    spec,
    supervisor,
    { ...addressPlan, machines },
    resources,
    signal,
  );
  if (clocks !== undefined) disks?.useTracer(clocks.tracer);
  const versions = nodeVersions();
  const assertions = resources.use(new AssertionFiles(spec));
  const isolated = network !== undefined;
  const daemons = daemonsOf(spec, isolated);
  const storageOf = (node: NodeId): RunStorage => runStorageOf(spec, supervisor, files, node);
  const launchExternal = externalLauncher(spec);
  return {
    launch: withSnapshots(spec, { links, files, disks, isolated }, async (node, variables) => {
      if (roleAt(spec, node).external) return launchExternal(node);
      const version = versions.of(node);
      const boot = await machines.powerOn(node);
      const command = nodeCommandOf(
        spec,
        names?.launchPlan ?? addressPlan,
        node,
        supervisor.temporaryFolder,
        { version, views, files, boot, memory: await memory?.of(node, boot) },
      );
      if (network) addOutsideHosts(spec, node);
      await names?.beforeStart(node, join(nodeFolder(runFolder, node), 'hosts'));
      assertions.beforeStart(node);
      const mounted = (await disks?.mounted(command)) ?? command;
      const forTracer = clocks && withoutLeakDetection({ ...process.env, ...mounted.environment });
      const environment = { ...mounted.environment, ...variables, ...forTracer };
      // The trials of crash images skew no clock, and a traced start costs more.
      const tracing = disks?.images?.hasRestored ? undefined : clocks;
      const whole = { ...mounted, environment, ...daemons, detaches: roleAt(spec, node).daemon };
      const started = startNodeProcess(
        { ...whole, onLauncherFailure },
        supervisor,
        tracing?.launcher,
      );
      processes.set(node, started);
      tracing?.started(node, started.pid);
      return started;
    }),
    foldersOf: (node) => foldersOf(spec, supervisor, node),
    isolated,
    addresses: { client: (node) => addressPlan.client(node), advertised: network?.advertised },
    health: directHealthChecks(spec, { ports: portViewOf(spec, addressPlan, network) }),
    emptyDisk: async (node, readyAt) => emptyDataFolder(spec, node, readyAt),
    clocks: clocks ?? programFaults?.clocks,
    disks: programFaults ?? disks,
    cluster: {
      clock: hostClock,
      links,
      ...(!startsNoNode(system) && { seenTraffic: links.seenTraffic }),
      versions,
      names,
      unavailable,
      assertions,
      ...(disks && {
        powerLossGaps: powerLossGaps(spec, isolated, whyNoNewClock(spec), memoryGap),
      }),
      hasOtherStorage: !usesEnv(system),
      dataFiles: (node) => dataFilesOf(spec, disks, node),
      foreignPathOf: (node) => (paths) => foreignPathIn(paths, storageOf(node)),
      hostUseOf: (node) => ({
        ...hostUseOf(processes.get(node), storageOf(node), isolated),
        hasPrivateFiles: views !== undefined && viewOfNode(spec, node) !== undefined,
      }),
      // In a separate network, a node has no way around the links.
      ...(network ? inOwnNetwork(network) : linkBypassChecks(spec, addressPlan, processes)),
      toxiproxy: proxy,
      ...clientMembers(spec, (node) => addressPlan.client(node)),
      lost: AbortSignal.any([launcherFailed.signal, ...(views ? [views.full] : [])]),
    },
  };
}

async function openOwnNetwork(
  spec: ClusterSpec,
  requested: Planned['network'],
  onSpawn: (pid: number, what: string) => void,
  resources: AsyncDisposableStack,
): Promise<Network> {
  // Unless `--network own` is explicit, configurations for the host's network must keep working.
  const asLocalhost = requested !== 'own';
  const network = resources.use(await openNetwork({ ...spec, asLocalhost, onSpawn }));
  await forwardIpv6Localhost(spec, 'process', network, onSpawn);
  return network;
}

interface Storage {
  readonly views: Views | undefined;
  readonly memory: SharedMemory | undefined;
  /** Says why a power loss cannot empty the nodes' shared memory. */
  readonly memoryGap: string | undefined;
  readonly files: PrivateFiles;
  readonly disks: DisksOfServers | undefined;
}

/**
 * Prepares the servers' views, shared memory and private files, and their FUSE disks if the run has
 * disk faults. The mount namespaces are nested in that order. `toxiproxyIn` is the command prefix
 * that enters Toxiproxy's network.
 */
async function openStorage(
  spec: ClusterSpec,
  supervisor: Supervisor,
  { toxiproxyIn, machines }: AddressPlan & { readonly machines: Machines },
  resources: AsyncDisposableStack,
  signal: AbortSignal,
): Promise<Storage> {
  const diskOf = (node: NodeId): string => dataFolderOf(spec, node);
  const whyNoMounts = whyNoMountsFor(spec);
  const views = resources.use(
    startsServers(spec)
      ? await openNodeViews(spec, supervisor, toxiproxyIn, whyNoMounts)
      : undefined,
  );
  resources.defer(async () => {
    if (await views?.check()) spec.onPrivateWrites?.();
  });
  const inViews = [...toxiproxyIn, ...(views?.namespace('.') ?? [])];
  const opened = startsServers(spec)
    ? (whyNoMounts ?? (await openSharedMemory(spec, supervisor, inViews)))
    : undefined;
  const memory = typeof opened === 'string' ? undefined : resources.use(opened);
  const outer = memory ? [...toxiproxyIn, ...memory.namespace] : inViews;
  const files = await privateFilesOf(spec, supervisor, outer, diskOf, whyNoMounts);
  if (spec.keepDisks && files.layout)
    resources.defer(() => keepVolumes(files.layout!, spec.runFolder));
  const prefix = [...outer, ...files.namespace];
  const disks = resources.use(await disksOfServers(spec, supervisor, prefix, machines, signal));
  const memoryGap =
    disks && typeof opened === 'string'
      ? `a power loss cannot empty the nodes' /dev/shm and IPC objects, which are the host's (${opened})`
      : undefined;
  if (memoryGap !== undefined) spec.warn?.(memoryGap);
  return { views, memory, memoryGap, files, disks };
}

const runStorageOf = (
  { runFolder }: ClusterSpec,
  { temporaryFolder }: Supervisor,
  { layout }: PrivateFiles,
  node: NodeId,
): RunStorage => ({
  folders: [runFolder, rawPathOf(runFolder), temporaryFolder],
  copies: layout?.binds.get(node)?.map(({ to }) => to) ?? [],
});

const dataFilesOf = (
  spec: ClusterSpec,
  disks: DisksOfServers | undefined,
  node: NodeId,
): Promise<readonly string[]> =>
  disks ? disks.of(node).disk.files() : readdir(dataFolderOf(spec, node), { recursive: true });

const foldersOf = (spec: ClusterSpec, { temporaryFolder }: Supervisor, node: NodeId) => ({
  disk: dataFolderOf(spec, node),
  'temporary folder': join(temporaryFolder, node),
});

const daemonsOf = ({ system }: ClusterSpec, isolated: boolean): Pick<NodeCommand, 'daemons'> =>
  usesEnv(system) ? {} : { daemons: isolated ? 'private' : 'shared' };

/** Why the nodes cannot get mount namespaces. Undefined if they can, or need none. */
const whyNoMountsFor = (spec: ClusterSpec): string | undefined =>
  !startsServers(spec) || hasHostsFiles() ? undefined : noHostsFile();

const startsServers = ({ system }: ClusterSpec): boolean =>
  !usesEnv(system) && !startsNoNode(system);

const hostFaultsOfPrograms = (spec: ClusterSpec): HostFaultInjector | undefined =>
  usesEnv(spec.system) && hasHostFaults(spec)
    ? injectHostFaults(
        { ...spec.topology, seed: spec.seed, diskModel: diskModelOf(spec.options) },
        (node) => dataFolderOf(spec, node),
      )
    : undefined;

/** Empties the node's data folder, and returns whether it held any data. */
function emptyDataFolder(spec: ClusterSpec, node: NodeId, readyAt: Date): boolean {
  if (roleAt(spec, node).external) throw new Error(`dsp cannot empty the disk of ${node}`);
  const folder = dataFolderOf(spec, node);
  const hasData = hasFileNewerThan(folder, dataSince(spec, readyAt));
  emptyFolder(folder);
  return hasData;
}

/** Chooses the addresses of nodes and links for a run in the host's network. */
function addressPlanOnHost(
  spec: ClusterSpec,
  resources: AsyncDisposableStack,
  signal: AbortSignal,
): Promise<AddressPlan> {
  if (hasExternalRoles(spec.system)) return addressPlanWithExternal(spec);
  if (usesEnv(spec.system)) return portsOfOneHost(spec.topology);
  return forbidsNetworks()
    ? addressPlanForServices(spec, resources, signal)
    : loopbackPerNode(spec);
}
