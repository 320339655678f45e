/** Names, ports and settings that all parts of a run in Docker share. */
import { resolve, join } from 'node:path';
import type { NodeId } from '../../core/model/ids.ts';
import { addressAt } from '../../core/model/roles.ts';
import type { ServerPorts } from '../../core/seams/role.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { Address, NodeAddress } from '../../core/seams/system.ts';
import { roleOf } from '../../core/model/topology.ts';
import type { ContainerSpec } from './container-spec.ts';
import type { Docker } from './daemon.ts';
import type { RunImages } from './images.ts';
import type { Labels } from './labels.ts';
import type { RunNetwork } from './network.ts';
import type { RoleImage } from './role-image.ts';

/** A run before its daemon has been probed and its images have been pulled. */
export interface NewRun {
  readonly docker: Docker;
  readonly runId: string;
  readonly labels: Labels;
  readonly spec: ClusterSpec;
}

export interface DockerRun extends NewRun {
  readonly daemon: DaemonTraits;
  readonly images: RunImages;
}

/** What a probe has found out about the daemon's containers. */
export interface DaemonTraits {
  /** Containers can read and write folders of this host. */
  readonly sharesFiles: boolean;
  /** What `user` creates in such a folder belongs to the user who started dsp. */
  readonly writesAsUser: boolean;
  /** The user who started dsp, as containers know it: root under a rootless daemon. */
  readonly user: { readonly uid: number; readonly gid: number };
  /** The highest user or group id that containers can use. */
  readonly idMax: number;
  /** Ports published on loopback are reachable from this process. */
  readonly sharesLoopback: boolean;
  /** The containers' processes are visible on this host. */
  readonly showsProcesses: boolean;
  /** Why a container could not be paused. Undefined if it could, or the run needs no pauses. */
  readonly pauseError: string | undefined;
}

/**
 * The `uid:gid` under which dsp's own demo nodes run, so that the user who started dsp owns their
 * traces.
 */
export const userOfNodes = ({ user }: DaemonTraits): string => `${user.uid}:${user.gid}`;

/** A run whose containers are in a network of Docker's. */
export interface NetworkedRun extends DockerRun {
  readonly network: RunNetwork;
}

/** The name of a container, network or volume of the run. Toxiproxy finds nodes by it. */
export const dockerName = (runId: string, suffix: string): string => `dsp-${runId}-${suffix}`;

/** The absolute path of a file in the run's folder: Docker requires absolute paths. */
export const runFile = ({ runFolder }: ClusterSpec, ...path: readonly string[]): string =>
  resolve(join(runFolder, ...path));

/** The common settings of helper containers, which serve the run and are not under test. */
export const sidecarSpec = (
  { runId, labels, spec }: NewRun,
  role: string,
): Pick<ContainerSpec, 'name' | 'role' | 'labels' | 'output'> => {
  const log = runFile(spec, 'docker.log');
  return {
    name: dockerName(runId, role),
    role,
    labels,
    output: { stdout: log, stderr: log },
  };
};

/**
 * Servers listen at the wildcard address in their containers, because the network is private to the
 * run.
 */
export const wildcardAddress = '0.0.0.0';

export const imageAt = ({ spec, images }: DockerRun, node: NodeId): RoleImage =>
  images.roles.get(roleOf(spec.topology, node)!.name)!;

/**
 * The address of a node whose ports are published on loopback; `hostPort` maps its ports to the
 * host's.
 */
export const publishedAt = (
  ports: ServerPorts | undefined,
  hostPort: (port: number) => number,
): NodeAddress => {
  if (ports === undefined) return addressAt('127.0.0.1', ports);
  const { client, others = {} } = ports;
  const published = (port: number): Address => ({ host: '127.0.0.1', port: hostPort(port) });
  const named = Object.entries(others).map(([name, port]) => [name, published(port)]);
  return { ...published(client), others: Object.fromEntries(named) as NodeAddress['others'] };
};
