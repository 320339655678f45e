/**
 * The `docker` runtime: nodes are containers, and all traffic between them goes through links, the
 * Toxiproxy proxies on which dsp injects network faults.
 *
 * Start order: the reaper (a process that cleans up if dsp dies), network, Toxiproxy, all links,
 * nodes. They are stopped in reverse order; last, everything with the run's label is removed.
 *
 * `usesEnv` is true for dsp's own demo programs, as opposed to third-party servers.
 */
import { mkdirSync } from 'node:fs';
import { clockOffsetNs } from '../../core/clock-offset.ts';
import { environmentError } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { Plan } from '../../core/model/plan.ts';
import { usesEnv, nameOfRole } from '../../core/model/roles.ts';
import type {
  AddressedCluster,
  ClusterSpec,
  Runtime,
  Unavailable,
} from '../../core/seams/runtime.ts';
import type { System } from '../../core/seams/system.ts';
import { hostClock, hostDate } from '../../core/time.ts';
import { fixedAddressOf } from '../../core/model/node-addresses.ts';
import { hasHostFaults } from '../capabilities.ts';
import { clientMembers } from '../addresses.ts';
import { type Backend, startCluster } from '../cluster.ts';
import { refuseStrays } from '../user-databases/refuse-strays.ts';
import { directHealthChecks } from '../health.ts';
import { removeRun } from '../leftovers/leftovers.ts';
import { recordRun, type RunRecord } from '../leftovers/run-record.ts';
import { dataSince, nodeFolder } from '../nodes.ts';
import { type Reaper, startReaper } from '../reaper.ts';
import { clocksOfServers } from '../clocks/clocks.ts';
import { needServedDisks } from '../disks/served/disks-of-servers.ts';
import { noContainerNetworks } from '../network/namespaces/available.ts';
import { type ChosenNetwork, inBestNetwork } from '../network/namespaces/choice.ts';
import { superviseRun } from '../supervisor/supervisor.ts';
import type { Agent } from './agent.ts';
import { connectByProxyContainer } from './connected.ts';
import { connectDocker, daemonMessage } from './daemon.ts';
import { probeDaemon } from './daemon-probe.ts';
import { watchDaemon } from './daemon-watch.ts';
import { withoutUnavailable } from '../optional-faults.ts';
import { emptyDiskOf } from './disks.ts';
import { type DockerRun, dockerName, type NewRun, userOfNodes } from './docker-run.ts';
import { nodeVersions } from '../versions.ts';
import { type ContainerFaults, containerFaults } from './host-faults.ts';
import { hiddenProcesses, pidOf } from './pid.ts';
import { ensureImage, publicImages } from './images.ts';
import { freshRunId, label, runLabels } from './labels.ts';
import { createWatchedDisks } from './lost-volumes.ts';
import { createNetwork, type RunNetwork } from './network.ts';
import { connectDirectly } from './own-network.ts';
import { nodeContainers } from './node-containers.ts';
import { openNodeFiles } from './open-node-files.ts';
import { nodeImage } from './node-image.ts';
import { namedImageOf, roleImages } from './role-images.ts';
import { disksOfContainers } from './served-disks.ts';
import { refuseUnavailable, unavailableFaults } from './unavailable-faults.ts';
import { refuseWithoutViews } from '../network/views/refusals.ts';

/** Why this system's nodes cannot run in containers; undefined if they can. */
export function notAContainer(system: System, plan: Plan): string | undefined {
  if (plan.toxiproxy !== 'auto')
    return `--toxiproxy ${plan.toxiproxy} is for nodes of this host; in containers, --image toxiproxy=IMAGE says which`;
  const [missing] = Object.entries(system.roles)
    .filter(
      ([role, { module, build, mailSink }]) =>
        !(module ?? build ?? mailSink ?? namedImageOf(system, role, plan.images)),
    )
    .map(([role]) => nameOfRole(system, role));
  return missing && `${missing} has no image; --image ${missing}=IMAGE names one`;
}

type Planned = Partial<Pick<Plan, 'network'>>;

/** Uses the user's Docker daemon, wherever it runs. The plan may replace every image. */
export const dockerRuntime = ({ network = 'auto' }: Planned = {}): Runtime<AddressedCluster> => ({
  name: 'docker',
  clock: hostClock,
  isVirtual: false,
  date: hostDate,
  start(spec, signal) {
    const open = inBestNetwork(
      spec,
      network,
      (choice, resources) => openBackend(spec, choice, resources, signal),
      { sharedName: 'a network of Docker', whyNot: noContainerNetworks },
    );
    for (const address of spec.system.outside ?? [])
      if ('path' in address)
        spec.warn?.(`${address.path} is in outside, but containers can only reach TCP addresses`);
    return startCluster(spec, open, signal);
  },
});

/**
 * Sets up everything that the nodes need, and registers its clean-up in `resources`. `choice` is
 * `own` (a network namespace for each node), `shared` (one Docker network that is closed to the
 * outside) or `host` (one that is open).
 */
async function openBackend(
  spec: ClusterSpec,
  choice: ChosenNetwork,
  resources: AsyncDisposableStack,
  signal: AbortSignal,
): Promise<Backend<AddressedCluster>> {
  refuseStrays(spec, 'docker', choice !== 'host');
  if (choice === 'host') refuseWithoutViews(spec, 'docker');
  for (const node of spec.topology.nodes)
    mkdirSync(nodeFolder(spec.runFolder, node), { recursive: true });
  const { newRun, daemonLost } = await beginRun(spec, resources, signal);
  const { run, network, unavailable } = await prepare(newRun, choice, signal);
  resources.use(await createWatchedDisks(run));
  // The supervisor tracks helper processes on this host. Separate networks need some, and so do
  // served disks, the file systems through which servers get disk faults.
  const supervisor =
    choice === 'own' || needServedDisks(run.spec)
      ? resources.use(superviseRun(spec.runFolder))
      : undefined;
  const { links, addressing, portView, agent, ...connected } = resources.use(
    network === undefined
      ? await connectDirectly(run, supervisor!, signal)
      : await connectByProxyContainer({ ...run, network }, choice === 'shared', signal),
  );
  const programFaults = hostFaultsOfPrograms(spec, agent);
  const versions = nodeVersions();
  const disks = needServedDisks(run.spec)
    ? await disksOfContainers(run, supervisor!, connected.setPower, connected.keepers)
    : undefined;
  // The offset of the containers' clock is measured through the agent, a helper container. Without
  // an agent, the containers are in namespaces of this host, and have its clock.
  const offsetNs = agent ? await clockOffsetNs(() => agent.relay.nowNs()) : 0;
  const ownImage = () =>
    nodeImage(run.docker, baseImageOf(spec), userOfNodes(run.daemon), choice === 'shared');
  const files = resources.use(await openNodeFiles(run, ownImage, offsetNs));
  const containers = nodeContainers(run, addressing, {
    faults: programFaults,
    disks,
    versions,
    files,
    keepers: connected.keepers,
    clockOffsetNs: offsetNs,
  });
  if (spec.keepDisks) resources.defer(() => containers.keepDisks());
  resources.use(disks);
  const clocks = resources.use(await clocksOfServers(run.spec));
  if (clocks !== undefined) disks?.useTracer(clocks.tracer);
  return {
    async launch(node) {
      await files.beforeStart(node);
      await connected.beforeStart?.(node);
      const started = await containers.launch(node);
      clocks?.started(node, await pidOf(containers.all.get(node)!));
      return started;
    },
    addresses: addressing,
    isolated: choice !== 'host',
    health: directHealthChecks(spec, { ports: portView(containers) }),
    emptyDisk: (node, readyAt) => emptyDiskOf(run, node, dataSince(spec, readyAt)),
    clocks: clocks ?? programFaults?.clocks,
    disks: programFaults ?? disks,
    cluster: {
      clock: hostClock,
      links,
      seenTraffic: links.seenTraffic,
      versions,
      names: connected.nameFaults.names,
      unavailable: { ...unavailable, ...connected.nameFaults.unavailable },
      assertions: files.assertions,
      ...(disks && { powerLossGaps: disks.powerLossGaps }),
      hasOtherStorage: !usesEnv(spec.system),
      ...(disks && { dataFiles: (node: NodeId) => disks.of(node).disk.files() }),
      ...connected.members(containers),
      toxiproxy: connected.toxiproxy,
      ...clientMembers(spec, (node) => addressing.client(node)),
      lost: AbortSignal.any([daemonLost, files.lost, connected.lost ?? daemonLost]),
    },
  };
}

/**
 * Connects to the daemon and starts the reaper. From here on, everything with the run's labels is
 * removed however the run ends.
 */
async function beginRun(
  spec: ClusterSpec,
  resources: AsyncDisposableStack,
  signal: AbortSignal,
): Promise<{ readonly newRun: NewRun; readonly daemonLost: AbortSignal }> {
  const docker = await connectDocker();
  await ensureImage(docker, 'base', baseImageOf(spec));
  signal.throwIfAborted();
  const runId = freshRunId();
  const record = recordRun('docker', runId, spec.runFolder);
  const reaper = startReaper(import.meta.url, record);
  resources.defer(() => removeAll(record, reaper));
  const watch = resources.use(await watchDaemon(docker));
  const labels = runLabels(runId, spec.runFolder);
  return { newRun: { docker, runId, labels, spec }, daemonLost: watch.lost };
}

/** The injector of clock and disk faults for dsp's own demo programs, if the run needs one. */
const hostFaultsOfPrograms = (
  spec: ClusterSpec,
  agent: Agent | undefined,
): ContainerFaults | undefined =>
  usesEnv(spec.system) && agent !== undefined && hasHostFaults(spec)
    ? containerFaults(agent)
    : undefined;

/**
 * Removes the run's Docker objects and dismisses the reaper. If something cannot be removed, the
 * reaper keeps trying after this process has ended.
 */
async function removeAll(record: RunRecord, reaper: Reaper): Promise<void> {
  try {
    await removeRun(record);
  } catch (cause) {
    throw environmentError(
      `the run's containers, networks and volumes are not all removed yet: ${daemonMessage(cause)}`,
      'a background process keeps trying; dsp clean lists what is left',
      cause,
    );
  }
  reaper.stdin.end('done\n');
  await reaper;
}

const baseImageOf = ({ images }: ClusterSpec): string => images['base'] ?? publicImages.base;

interface Prepared {
  readonly run: DockerRun;
  /** Absent if each node gets a separate network. */
  readonly network: RunNetwork | undefined;
  readonly unavailable: Unavailable;
}

/**
 * Creates the network, probes the daemon, and gets the images. It refuses what the daemon cannot do
 * before it pulls or builds the images of nodes.
 */
async function prepare(run: NewRun, choice: ChosenNetwork, signal: AbortSignal): Promise<Prepared> {
  const { docker, runId, labels, spec: wanted } = run;
  const networkLabels = { ...labels, [label.role]: 'network' };
  const fixed = wanted.topology.nodes.flatMap((node) => fixedAddressOf(wanted, node) ?? []);
  const network =
    choice === 'own'
      ? undefined
      : await createNetwork(docker, dockerName(runId, 'network'), networkLabels, fixed);
  const base = baseImageOf(wanted);
  const triesPause = wanted.needs.includes('nodes.pause');
  const daemon = await probeDaemon(run, { image: base, network: network?.name, triesPause });
  const unavailable = await unavailableFaults(docker, daemon, wanted, signal);
  refuseUnavailable(wanted, unavailable);
  const spec = withoutUnavailable(wanted, unavailable);
  if (choice === 'own' && !daemon.showsProcesses) throw hiddenProcesses();
  signal.throwIfAborted();
  const { toxiproxy = publicImages.toxiproxy } = spec.images;
  const ownImage =
    choice === 'own'
      ? ensureImage(docker, 'base', base)
      : nodeImage(docker, base, userOfNodes(daemon), choice === 'shared');
  const [node, roles] = await Promise.all([
    ownImage,
    roleImages(docker, spec, ownImage, signal),
    choice === 'own' || ensureImage(docker, 'toxiproxy', toxiproxy),
  ]);
  signal.throwIfAborted();
  const images = { node, toxiproxy, roles };
  return { run: { ...run, spec, daemon, images }, network, unavailable };
}
