/**
 * Computes the command, environment and container settings of one node, from its role and from the
 * addresses and folders that its runtime has chosen.
 */
import type { NodeId } from '../core/model/ids.ts';
import { redactor } from '../redaction/current.ts';
import { addressAt, roleAt } from '../core/model/roles.ts';
import type { ContainerSettings, Program, Role, RoleNode } from '../core/seams/role.ts';
import type { ClusterSpec, Version } from '../core/seams/runtime.ts';
import type { NodeConfig } from '../core/seams/system.ts';
import { receiversOf, roleOf } from '../core/model/topology.ts';
import { addressesByName } from './addresses.ts';
import { hasHostFaults } from './capabilities.ts';

export interface LaunchSpec {
  /** Program and arguments. Undefined means the image's default. */
  readonly command: readonly string[] | undefined;
  readonly environment: Readonly<Record<string, string>>;
  /** Empty outside containers. */
  readonly container: ContainerSettings;
  /** For its temporary folder, by name. Absent in containers, and if there are none. */
  readonly temporaryFiles?: Readonly<Record<string, string>>;
}

/** The addresses and folders that a runtime chooses for a node. */
export interface NodePlacement extends Pick<
  RoleNode,
  'runtime' | 'listenHost' | 'clientAddress' | 'dataFolder' | 'temporaryFolder' | 'isRestart'
> {
  /** The IP address at which the launched node reaches `node`, which may be itself. */
  readonly ipAddressOf: (node: NodeId) => string;
}

export type Launched = Pick<ClusterSpec, 'system' | 'topology' | 'seed' | 'options'>;

export function launchSpec(
  spec: Launched,
  id: NodeId,
  { ipAddressOf, ...placement }: NodePlacement,
  version: Version = 'current',
): LaunchSpec {
  const { topology, seed, options } = spec;
  const role = roleAt(spec, id);
  const { name, nodes: members } = roleOf(topology, id)!;
  // The node itself, and the nodes to which it has a link.
  const reached = [id, ...receiversOf(topology, id)];
  const node: RoleNode = {
    id,
    role: name,
    members,
    nodes: addressesByName(spec, (each, host) => addressAt(host, roleAt(spec, each).ports)),
    ipAddresses: Object.fromEntries(reached.map((each) => [each, ipAddressOf(each)])),
    seed: `${seed}/node/${id}`,
    options,
    ...placement,
  };
  const program = version === 'next' ? nextOf(role) : role;
  const container = (node.runtime === 'docker' && role.container?.(node)) || {};
  const temporaryFiles = node.runtime === 'process' ? role.temporaryFiles?.(node) : undefined;
  const launched = {
    command: container.command === undefined ? program.command?.(node) : undefined,
    environment: program.environment?.(node) ?? {},
    container,
    ...(temporaryFiles && { temporaryFiles }),
  };
  // Register any secrets in the environment and the command, so that they are masked in output.
  redactor().addVariables(launched.environment, 'project');
  redactor().learn([launched.command, container.command].flat().join(' '));
  return launched;
}

/** The program that the role runs after an upgrade: its `next` settings over its current ones. */
const nextOf = (role: Role): Program => ({
  ...role,
  ...role.next,
  environment: (node) => ({ ...role.environment?.(node), ...role.next?.environment?.(node) }),
});

/** A dummy placement, for inspecting a node's command before the node exists. */
export const trialPlacement = (
  spec: Launched,
  node: NodeId,
  runtime: RoleNode['runtime'],
  folder: string,
): NodePlacement => ({
  runtime,
  listenHost: '127.0.0.1',
  clientAddress: addressAt('127.0.0.1', roleAt(spec, node).ports),
  dataFolder: folder,
  temporaryFolder: folder,
  ipAddressOf: () => '127.0.0.1',
});

type DemoPlacement = Pick<
  NodeConfig,
  'listen' | 'peers' | 'endsWithStdin' | 'dataFolder' | 'traceFile' | 'clockOffsetNs'
>;

/** The environment from which one of dsp's own programs reads its configuration. */
export function demoEnvironment(
  spec: ClusterSpec,
  id: NodeId,
  placement: DemoPlacement,
): LaunchSpec['environment'] {
  const { seed, bugs, options } = spec;
  const config: NodeConfig = {
    id,
    ...placement,
    hasHostFaults: hasHostFaults(spec),
    seed: `${seed}/node/${id}`,
    bugs,
    options,
  };
  return { DSP_NODE: JSON.stringify(config) };
}
