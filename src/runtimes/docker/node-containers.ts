/**
 * Launches the nodes of a run as containers. Each has a volume as its disk, and a hosts file that
 * maps each peer's name to the link to that peer. A link is a proxy on which dsp injects network
 * faults. A node is either one of dsp's own demo programs (its role has a `module`) or a
 * third-party server.
 */
import { present } from '../../core/data/present.ts';
import type { Link, NodeId } from '../../core/model/ids.ts';
import { hostnameOf } from '../../core/model/node-addresses.ts';
import { clientPortsOf, roleAt } from '../../core/model/roles.ts';
import { receiversOf } from '../../core/model/topology.ts';
import type { ContainerSettings } from '../../core/seams/role.ts';
import type { Version, Versions } from '../../core/seams/runtime.ts';
import type { NodeAddress } from '../../core/seams/system.ts';
import { writableLog } from '../../store/raw-logs.ts';
import { withAssertions } from '../assertions/real-nodes.ts';
import { tracesClocks } from '../clocks/clocks.ts';
import { withoutLeakDetection } from '../clocks/leak-sanitizer.ts';
import { demoEnvironment, launchSpec, type NodePlacement } from '../launch-spec.ts';
import { hostEntries } from '../network/host-entries.ts';
import { nodeFlags } from '../node-flags.ts';
import { nodeFolder } from '../nodes.ts';
import { recordLaunch } from '../record-launch.ts';
import type { Launch, RunningNode } from '../running-node.ts';
import type { ContainerSpec } from './container-spec.ts';
import { containerStartOf } from './container-start.ts';
import {
  killContainer,
  restartContainer,
  signalContainer,
  startContainer,
  stateOf,
  type RunningContainer,
} from './container.ts';
import { copiesFor, readOnlyFilesFor } from './copies.ts';
import { traceName } from './courier-service.ts';
import { containerTemporaryFolder, defaultDataFolder } from './data-folder.ts';
import { diskName, emptyDiskOf } from './disks.ts';
import {
  dockerName,
  imageAt,
  runFile,
  userOfNodes,
  wildcardAddress,
  type DockerRun,
  type NetworkedRun,
} from './docker-run.ts';
import { runHealthCheck } from './health-check.ts';
import type { ContainerFaults } from './host-faults.ts';
import { keepContainerDisk } from './keep-disks.ts';
import type { NodeFiles } from './node-files.ts';
import { pathInImage } from './node-image.ts';
import { publishedPorts } from './port-access.ts';
import type { ProxyContainer } from './proxy-container.ts';
import type { DisksOfContainers } from './served-disks.ts';
import { joiningMemory } from './shared-memory.ts';
import { sharedVolumesFor } from './shared-volumes.ts';

export interface NodeContainers {
  readonly launch: Launch;
  /** The most recently started container of each node. */
  readonly all: ReadonlyMap<NodeId, RunningContainer>;
  /** Writes every node's disk and volumes into the run's folder, as archives. */
  keepDisks(): Promise<void>;
}

/** How a node's container is connected with its peers, its clients and the controller. */
export interface ContainerAddressing {
  /** The network settings of the node's container. */
  networkSettings(node: NodeId): Pick<ContainerSpec, 'network' | 'hostname' | 'hosts' | 'ports'>;
  /** The address at which a link's sender reaches its receiver, which may be itself. */
  ipAddress(link: Link): string;
  /** The address by which all nodes know the node. Absent if each has another. */
  readonly advertised?: (node: NodeId) => string;
  /** The address at which the controller reaches the running node, without a link. */
  address(node: NodeId, running: RunningContainer): NodeAddress;
  /** The address of the clients' link to the node. */
  client(node: NodeId): NodeAddress;
}

/** The addressing in a Docker network whose Toxiproxy container has an address for each link. */
export function addressingBehindProxy(
  proxy: ProxyContainer,
  run: NetworkedRun,
): ContainerAddressing {
  const { spec, network } = run;
  const ipAddress = (link: Link) => (link.from === link.to ? '127.0.0.1' : proxy.linkHost(link));
  return {
    networkSettings: (node) => ({
      network: network.name,
      hostname: hostnameOf(spec, node),
      // Docker adds the container's own name.
      hosts: hostEntries(spec, [node, ...receiversOf(spec.topology, node)], (to) =>
        ipAddress({ from: node, to }),
      ).filter(({ host }) => host !== hostnameOf(spec, node)),
      ports: publishedPorts(run, clientPortsOf(roleAt(spec, node).ports)),
    }),
    ipAddress,
    address: (node, running) => proxy.nodeAddress(node, running),
    client: (node) => proxy.clientAddress(node),
  };
}

/** The fault injectors and other services that launching a node needs. */
export interface NodeSupport {
  /** Clock and disk faults, for dsp's own nodes. */
  readonly faults: ContainerFaults | undefined;
  /**
   * Disk faults for servers, through file systems that dsp serves and mounts over their volumes.
   */
  readonly disks: DisksOfContainers | undefined;
  /** Which version of its role each node must run; an upgrade changes it. */
  readonly versions: Versions;
  /** How the nodes' traces and assertions reach the run's folder. */
  readonly files: NodeFiles;
  readonly keepers: ReadonlyMap<NodeId, RunningContainer> | undefined;
  /** True time minus the containers' monotonic clock. */
  readonly clockOffsetNs: number;
}

/** The run's nodes. Each container is created at the first launch of its node and reused later. */
export function nodeContainers(
  run: DockerRun,
  addressing: ContainerAddressing,
  support: NodeSupport,
): NodeContainers {
  const { docker, spec } = run;
  const { faults, disks, versions } = support;
  const containers = new Map<NodeId, RunningContainer>();
  // The version for which each node's container was created. Another version needs a new container.
  const createdVersions = new Map<NodeId, Version>();
  // The paths of each node's volumes that are not on its disk.
  const offDisk = new Map<NodeId, readonly string[]>();
  const copiesOf = copiesFor(run);
  const volumesOf = sharedVolumesFor(run);
  const readOnlyOf = readOnlyFilesFor(run);
  // Starts a container, and then unmounts the served disk that `beforeStart` mounted on this host.
  const startOnDisk = async (node: NodeId, start: () => Promise<RunningContainer>) => {
    try {
      return await start();
    } finally {
      await disks?.hide(node);
    }
  };
  return {
    async launch(node) {
      const version = versions.of(node);
      const isNewVersion = createdVersions.has(node) && createdVersions.get(node) !== version;
      if (isNewVersion) await containers.get(node)!.container.remove({ force: true, v: true });
      const existing = isNewVersion ? undefined : containers.get(node);
      // Resolve the container's mounts: shared volumes, writable copies and read-only files.
      const settings = containerOf(run, addressing, support, node, version);
      const { healthCheck, startPeriodMs, copies = {}, emptyDataFolder, ...base } = settings;
      const shared = await volumesOf(base.volumes ?? {}, base.image);
      const mounts = { ...(await copiesOf(copies, base.image)), ...shared, ...base.mounts };
      const further = [
        ...new Set([...(base.furtherVolumes ?? []), ...imageAt(run, node).volumes]),
      ].filter((target) => isFree(target, { ...mounts, ...base.files }));
      Object.assign(mounts, await disks?.volumes.create(node, further));
      offDisk.set(node, [...(disks ? [] : further), ...Object.keys(base.volumes ?? {})]);
      const beforeStart = async (): Promise<void> => {
        // Before the first start, remove the data with which Docker filled the volume from the
        // image.
        if (emptyDataFolder && !containers.has(node)) await emptyDiskOf(run, node, new Date(0));
        const { dataFolder } = imageAt(run, node);
        const placement = { hostname: hostnameOf(spec, node), dataFolder, further };
        await disks?.show(node, containerStartOf(settings, placement));
      };
      const readOnly = await readOnlyOf(base.files ?? {}, base.image);
      const containerSpec: ContainerSpec = { ...base, mounts, files: readOnly, beforeStart };
      createdVersions.set(node, version);
      const started = await startOnDisk(node, () =>
        existing === undefined
          ? startContainer(docker, containerSpec)
          : restartContainer(existing, containerSpec),
      );
      containers.set(node, started);
      await disks?.check(started);
      // Before the end is reported, record whether a disk fault may explain it.
      const ended = started.ended.then(async ({ description }) => {
        await faults?.examine(node).catch(() => {});
        return description;
      });
      const checkHealth = healthCheck && (() => runHealthCheck(started.container, healthCheck));
      return {
        ...nodeIn(started, addressing.address(node, started)),
        ended,
        ...present({ checkHealth, startPeriodMs }),
      };
    },
    all: containers,
    async keepDisks() {
      for (const [node, { container }] of containers) {
        const folder = nodeFolder(spec.runFolder, node);
        await keepContainerDisk(
          container,
          folder,
          imageAt(run, node).dataFolder,
          offDisk.get(node)!,
        );
      }
    },
  };
}

/** A mount point may end with options. */
const isFree = (target: string, mounts: object): boolean =>
  Object.keys(mounts).every((point) => point.split(':')[0] !== target);

/** The controls of a node that runs in this container. */
function nodeIn(running: RunningContainer, address: NodeAddress): Omit<RunningNode, 'ended'> {
  const { container } = running;
  return {
    address,
    isContainer: true,
    state: () => stateOf(container),
    kill: () => killContainer(running),
    signal: (name) => signalContainer(container, name),
    async cpuSeconds() {
      const stats = await container.stats({ stream: false, 'one-shot': true });
      return stats.cpu_stats.cpu_usage.total_usage / 1e9;
    },
    async pause() {
      await container.pause();
    },
    async resume() {
      if ((await stateOf(container)) === 'paused') await container.unpause();
    },
  };
}

type NodeContainer = ContainerSpec &
  Pick<
    ContainerSettings,
    'healthCheck' | 'startPeriodMs' | 'copies' | 'volumes' | 'furtherVolumes' | 'emptyDataFolder'
  >;

/** Describes the node's container: the common settings, and those of a demo node or a server. */
function containerOf(
  run: DockerRun,
  addressing: ContainerAddressing,
  support: NodeSupport,
  node: NodeId,
  version: Version,
): NodeContainer {
  const { spec, runId } = run;
  const { module } = roleAt(spec, node);
  const log = (name: string) => writableLog(runFile(spec, 'nodes', node, name));
  const specific = module
    ? demoContainer(module, run, support, node)
    : serverContainer(run, addressing, node, version);
  return {
    name: dockerName(runId, node),
    role: `node ${node}`,
    labels: run.labels,
    image: imageAt(run, node)[version],
    ...present({ platform: imageAt(run, node).platform }),
    ...addressing.networkSettings(node),
    output: { stdout: log('stdout.log'), stderr: log('stderr.log') },
    ...specific,
    ...(!module && joiningMemory(specific, support.keepers?.get(node))),
    environment: withAssertions(spec, assertionsMount, specific.environment ?? {}),
    mounts: { ...specific.mounts, [assertionsMount]: support.files.assertionsFolder(node) },
  };
}

const assertionsMount = '/dsp-assertions';

/**
 * Where a demo node writes its trace. It is a mount point, so that traces outlive the container.
 */
const traceFolder = '/run/dsp';

function demoContainer(
  module: URL,
  run: DockerRun,
  { files, clockOffsetNs }: NodeSupport,
  node: NodeId,
): Partial<ContainerSpec> {
  const { spec } = run;
  const port = roleAt(spec, node).ports!.client;
  const peers = receiversOf(spec.topology, node).map((host) => [host, { host, port }]);
  return {
    command: ['node', ...nodeFlags, pathInImage(module)],
    environment: demoEnvironment(spec, node, {
      listen: { host: wildcardAddress, port },
      peers: Object.fromEntries(peers),
      endsWithStdin: false,
      dataFolder: defaultDataFolder,
      traceFile: `${traceFolder}/${traceName}`,
      clockOffsetNs,
    }),
    mounts: {
      [defaultDataFolder]: diskName(run, node),
      [traceFolder]: files.traceFolder(node),
    },
    user: userOfNodes(run.daemon),
  };
}

function serverContainer(
  run: DockerRun,
  addressing: ContainerAddressing,
  node: NodeId,
  version: Version,
): Partial<NodeContainer> {
  const { dataFolder } = imageAt(run, node);
  const placement: NodePlacement = {
    runtime: 'docker',
    listenHost: wildcardAddress,
    clientAddress: addressing.client(node),
    dataFolder,
    temporaryFolder: containerTemporaryFolder,
    ipAddressOf: (to) => addressing.ipAddress({ from: node, to }),
  };
  const { command, environment, container } = launchSpec(run.spec, node, placement, version);
  const image = imageAt(run, node)[version];
  recordLaunch(run.spec, node, {
    command,
    environment,
    container,
    version,
    image,
    imageId: imageAt(run, node).id,
    dataFolder,
  });
  const { command: commandArguments, copies = {}, volumes = {}, ...settings } = container;
  // Drops the Compose file's mounts whose target the configuration uses for the data folder or a
  // file.
  const kept = <T>(mounts: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(
      Object.entries(mounts).filter(([to]) => to !== dataFolder && !settings.files?.[to]),
    );
  return {
    ...settings,
    copies: kept(copies),
    volumes: kept(volumes),
    ...present({ command, arguments: commandArguments }),
    environment: {
      ...environment,
      ...(tracesClocks(run.spec) && withoutLeakDetection(environment)),
    },
    mounts: { [dataFolder]: diskName(run, node) },
    temporaryFolder: containerTemporaryFolder,
  };
}
