/**
 * The nodes of a run as containers: each with a volume as its disk, and a hosts file that maps a
 * peer's name to the link to that peer.
 */
import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import type { NodeId } from '../../core/ids.ts';
import type { NodeAddress, NodeConfig, NodeProgram, Server } from '../../core/seams/system.ts';
import { receiversOf } from '../../core/topology.ts';
import { hasHostFaults } from '../capabilities.ts';
import type { Version } from '../../core/seams/runtime.ts';
import { nodeFlags } from '../node-flags.ts';
import { type Launch, nodeFolder, type RunningNode } from '../nodes.ts';
import type { NodeVersions } from '../versions.ts';
import { serverNode } from '../server-node.ts';
import {
  type ContainerSpec,
  killContainer,
  type RunningContainer,
  startAgain,
  startContainer,
  stateOf,
} from './container.ts';
import { defaultDataFolder, temporaryFolder } from './data-folder.ts';
import { diskName } from './disks.ts';
import {
  clientPortsOf,
  type DockerRun,
  type NetworkedRun,
  everyAddress,
  nameOf,
  portsOf,
  publishedAt,
  runFile,
} from './docker-run.ts';
import type { Gate } from './gate.ts';
import type { ContainerFaults } from './host-faults.ts';
import { pathInImage, userOfNodes } from './node-image.ts';
import type { DisksOfContainers } from './served-disks.ts';

export interface NodeContainers {
  readonly launch: Launch;
  /** The containers that were started last. */
  readonly all: ReadonlyMap<NodeId, RunningContainer>;
  /** Writes every node's disk into the run's folder, as `data.tar`. */
  keepDisks(): Promise<void>;
}

/** How a node's container is connected with its peers, its clients and the controller. */
export interface ContainerPlaces {
  in(node: NodeId): Pick<ContainerSpec, 'network' | 'hostname' | 'hosts' | 'ports'>;
  /** The address at which the running node answers the controller, without a link. */
  address(node: NodeId, running: RunningContainer): NodeAddress;
  /** The address of the clients' link to the node. */
  client(node: NodeId): NodeAddress;
}

/** In the run's network, where the gate has an address for each link. */
export const placesBehind = (gate: Gate, run: NetworkedRun): ContainerPlaces => {
  const ports = portsOf(run.spec);
  return {
    in: (node) => ({
      network: run.network.name,
      hostname: node,
      hosts: Object.fromEntries(
        receiversOf(run.spec.topology, node).map((to) => [to, gate.linkHost({ from: node, to })]),
      ),
      ports: clientPortsOf(ports),
    }),
    address: (_, running) => publishedAt(ports, (port) => running.hostPort(port)),
    client: (node) => gate.clientAddress(node),
  };
};

/** What the nodes of a run have besides their containers. */
export interface Equipment {
  /** For dsp's own nodes. */
  readonly faults: ContainerFaults | undefined;
  /** For servers. */
  readonly disks: DisksOfContainers | undefined;
  readonly versions: NodeVersions;
}

/** The run's nodes. Each container is created at the first launch of its node and reused later. */
export function nodeContainers(
  run: DockerRun,
  places: ContainerPlaces,
  { faults, disks, versions }: Equipment,
): NodeContainers {
  const { docker, spec } = run;
  const containers = new Map<NodeId, RunningContainer>();
  const created = new Map<NodeId, Version>();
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
      const isOther = created.has(node) && created.get(node) !== version;
      if (isOther) await containers.get(node)!.container.remove({ force: true, v: true });
      const before = isOther ? undefined : containers.get(node);
      const { server, next } = run.images;
      const images = { ...run.images, server: version === 'next' ? next : server };
      const wanted: ContainerSpec = {
        ...containerOf({ ...run, images, spec: versions.specOf(node) }, places, node),
        beforeStart: async () => disks?.show(node),
      };
      created.set(node, version);
      const started = await startOnDisk(node, () =>
        before === undefined ? startContainer(docker, wanted) : startAgain(before, wanted),
      );
      containers.set(node, started);
      await disks?.check(started);
      const ended = started.ended.then(async ({ how }) => {
        await faults?.examine(node).catch(() => {});
        return how;
      });
      return { ...nodeIn(started, places.address(node, started)), ended };
    },
    all: containers,
    async keepDisks() {
      for (const [node, { container }] of containers) {
        const disk = await container.getArchive({ path: run.dataFolder });
        const path = `${nodeFolder(spec.runFolder, node)}/data.tar`;
        await pipeline(disk, createWriteStream(path));
      }
    },
  };
}

function nodeIn(running: RunningContainer, address: NodeAddress): Omit<RunningNode, 'ended'> {
  const { container } = running;
  return {
    address,
    state: () => stateOf(container),
    kill: () => killContainer(running),
    async pause() {
      await container.pause();
    },
    async resume() {
      if ((await stateOf(container)) === 'paused') await container.unpause();
    },
  };
}

function containerOf(run: DockerRun, places: ContainerPlaces, node: NodeId): ContainerSpec {
  const { spec, runId } = run;
  const kind = spec.system.node;
  const log = (name: string) => runFile(spec, 'nodes', node, name);
  return {
    name: nameOf(runId, node),
    role: `node ${node}`,
    labels: run.labels,
    ...places.in(node),
    output: { stdout: log('stdout.log'), stderr: log('stderr.log') },
    ...(kind.kind === 'program'
      ? programContainer(kind, run, node)
      : serverContainer(kind, run, places.client(node), node)),
  };
}

type Contents = Pick<
  ContainerSpec,
  'image' | 'command' | 'environment' | 'mounts' | 'temporaryFolder' | 'user'
>;

/**
 * The mount point of the node's folder in the run's folder, so that traces outlive the container.
 */
const traceFolder = '/run/dsp';

function programContainer({ module }: NodeProgram, run: DockerRun, node: NodeId): Contents {
  const { spec, images } = run;
  const ports = portsOf(spec);
  const peers = receiversOf(spec.topology, node).map((peer) => [
    peer,
    { host: peer, port: ports.client },
  ]);
  const config: NodeConfig = {
    id: node,
    listen: { host: everyAddress, port: ports.client },
    peers: Object.fromEntries(peers),
    endsWithStdin: false,
    dataFolder: defaultDataFolder,
    hasHostFaults: hasHostFaults(spec),
    traceFile: `${traceFolder}/trace.jsonl`,
    seed: `${spec.seed}/node/${node}`,
    bugs: spec.bugs,
    options: spec.options,
  };
  return {
    image: images.node,
    command: ['node', ...nodeFlags, pathInImage(module)],
    environment: { DSP_NODE: JSON.stringify(config) },
    mounts: {
      [defaultDataFolder]: diskName(run, node),
      [traceFolder]: runFile(spec, 'nodes', node),
    },
    user: userOfNodes,
  };
}

function serverContainer(
  server: Server,
  run: DockerRun,
  clientAddress: NodeAddress,
  node: NodeId,
): Contents {
  const { dataFolder } = run;
  const told = serverNode(run.spec, node, {
    listenHost: everyAddress,
    clientAddress,
    dataFolder,
    temporaryFolder,
  });
  const command = server.command?.(told);
  return {
    image: run.images.server!,
    ...(command === undefined ? {} : { command }),
    environment: server.environment?.(told) ?? {},
    mounts: { [dataFolder]: diskName(run, node) },
    temporaryFolder,
  };
}
