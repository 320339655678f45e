/** Builds the command that starts a node as a process on this host. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { present } from '../../core/data/present.ts';
import { unguarded } from '../../core/host/confinement.ts';
import { clientsHost, type NodeId } from '../../core/model/ids.ts';
import { hostnameOf, nodesOnOneHost } from '../../core/model/node-addresses.ts';
import { clientPortsOf, hostNamesOf, roleAt } from '../../core/model/roles.ts';
import { receiversOf } from '../../core/model/topology.ts';
import type { ClusterSpec, Version } from '../../core/seams/runtime.ts';
import { assertionsFolder, withAssertions } from '../assertions/real-nodes.ts';
import { startMountsOf } from '../files/start-mounts.ts';
import { demoEnvironment, launchSpec } from '../launch-spec.ts';
import type { AddressPlan } from '../network/address-plan.ts';
import { nodeFlags } from '../node-flags.ts';
import { nodeFolder } from '../nodes.ts';
import { recordLaunch } from '../record-launch.ts';
import { inheritedBy } from '../user-databases/role-settings.ts';
import { refuseMissingProgram } from './find-program.ts';
import { namesInHostsFile } from './hostname.ts';
import { hasHostsFiles } from './hosts-file.ts';
import { commandWithAddresses, environmentWithAddresses } from './names-as-addresses.ts';
import type { NodeCommand } from './node-process.ts';
import { kindOfNode } from './node-views.ts';
import { serverConfinement, type ServerStorage } from './server-confinement.ts';

/** The folder that serves as the node's disk. */
export const dataFolderOf = ({ runFolder }: Pick<ClusterSpec, 'runFolder'>, node: NodeId): string =>
  resolve(nodeFolder(runFolder, node), 'data');

/**
 * Builds the command that starts the node. `temporaryFolder` belongs to the run, and each server
 * gets a subfolder in it.
 */
export function nodeCommandOf(
  spec: ClusterSpec,
  addressPlan: AddressPlan,
  node: NodeId,
  temporaryFolder: string,
  start: StartSettings = {},
): NodeCommand {
  const folder = nodeFolder(spec.runFolder, node);
  const common = {
    node,
    folder,
    dataFolder: dataFolderOf(spec, node),
    address: addressPlan.node(node),
  };
  const { module } = roleAt(spec, node);
  const command =
    module === undefined
      ? serverCommand(spec, addressPlan, common, join(temporaryFolder, node), start)
      : demoCommand(module, spec, addressPlan, common);
  const shared = assertionsFolder(spec.runFolder, node);
  const environment = withAssertions(spec, shared, command.environment, process.env);
  return { ...common, ...command, environment };
}

interface StartSettings extends ServerStorage {
  readonly version?: Version;
}

type Common = Pick<NodeCommand, 'node' | 'folder' | 'dataFolder' | 'address'>;
type Command = Omit<NodeCommand, keyof Common>;

/**
 * The command for one of dsp's own demo programs, which reads its settings from the environment.
 */
function demoCommand(
  module: URL,
  spec: ClusterSpec,
  addressPlan: AddressPlan,
  { node, folder, dataFolder, address }: Common,
): Command {
  const peers = receiversOf(spec.topology, node).map((to) => [
    to,
    addressPlan.link({ from: node, to }),
  ]);
  return {
    confinement: unguarded('tool'),
    file: process.execPath,
    arguments: [...nodeFlags, fileURLToPath(module)],
    environment: demoEnvironment(spec, node, {
      listen: address,
      peers: Object.fromEntries(peers),
      endsWithStdin: true,
      dataFolder,
      traceFile: join(folder, 'trace.jsonl'),
    }),
  };
}

/**
 * The command for a third-party server. It gets a private hosts file in which the names of other
 * nodes resolve to its links, the proxies through which it reaches them.
 */
function serverCommand(
  spec: ClusterSpec,
  addressPlan: AddressPlan,
  { node, folder, dataFolder }: Common,
  temporaryFolder: string,
  { version, ...storage }: StartSettings,
): Command {
  const { files } = storage;
  // Each start creates the node's temporary folder.
  const restart = existsSync(temporaryFolder) ? ({ isRestart: true } as const) : {};
  rmSync(temporaryFolder, { recursive: true, force: true });
  mkdirSync(temporaryFolder, { recursive: true });
  const { listenHost, prefix, clientHosts, variables } = addressPlan.nodeIn(node);
  const ipAddressOf = (to: NodeId) =>
    to === node ? listenHost : addressPlan.link({ from: node, to }).host;
  const clientAddress = addressPlan.client(node);
  const placement = { listenHost, clientAddress, dataFolder, temporaryFolder, ipAddressOf };
  const launched = launchSpec(
    spec,
    node,
    { runtime: 'process', ...placement, ...restart },
    version,
  );
  recordLaunch(spec, node, { ...launched, version, folders: placement });
  const { command = [], temporaryFiles = {} } = launched;
  for (const [name, content] of Object.entries(temporaryFiles))
    writeFileSync(join(temporaryFolder, name), content);
  const { workingFolder } = roleAt(spec, node);
  // Each server gets its own TMPDIR, because MariaDB deletes other servers' temporary files.
  const environment: Command['environment'] = {
    TMPDIR: temporaryFolder,
    ...(hasHostsFiles() && { HOSTNAME: hostnameOf(spec, node) }),
    ...launched.environment,
    ...variables,
  };
  if (command[0] !== undefined)
    refuseMissingProgram(command[0], environment['PATH'], workingFolder);
  const common = {
    stdinFifo: `${temporaryFolder}+stdin`,
    inherited: inheritedBy(roleAt(spec, node)),
    start: {
      command,
      environment: { TMPDIR: temporaryFolder, ...launched.environment },
      workingFolder: resolve(workingFolder ?? '.'),
      dataFolder,
      temporaryFolder,
      temporaryFiles,
      listenHost,
      mounts: startMountsOf(files?.layout, node, dataFolder),
    },
  };
  if (!hasHostsFiles())
    return {
      ...common,
      confinement: { ...unguarded(kindOfNode(spec, node)), variables: 'checked-together' },
      ...withoutHostsFile(spec, node, command, environment, ipAddressOf),
      ...present({ workingFolder: files?.workingFolders?.get(node) ?? workingFolder }),
    };
  const hostsFile = resolve(folder, 'hosts');
  writeFileSync(hostsFile, hostsFileOf(spec, node, clientHosts, ipAddressOf));
  const settings = [
    ...command,
    ...Object.values({ ...(common.inherited ?? process.env), ...environment }),
  ];
  const start = { networkPrefix: prefix, hostsFile, temporaryFolder, settings };
  const [file, ...args] = command;
  return {
    ...common,
    file: file!,
    arguments: args,
    environment,
    confinement: serverConfinement(spec, node, start, storage),
    ...present({ workingFolder }),
  };
}

function hostsFileOf(
  spec: ClusterSpec,
  node: NodeId,
  clientHosts: readonly string[],
  ipAddressOf: (node: NodeId) => string,
): string {
  const hostLines = inheritedHostLines(spec, node);
  // Clients get entries too, because MySQL and others look up the name of each client, and would
  // wait for a name server.
  const clientLines = clientHosts.map((host) => `${host} ${clientsHost}`);
  const nodeLines = [node, ...receiversOf(spec.topology, node)].map((to) =>
    [ipAddressOf(to), ...namesInHostsFile(spec, to)].join(' '),
  );
  return `${[...hostLines, ...clientLines, ...nodeLines].join('\n')}\n`;
}

/** The lines of this host's hosts file that the node keeps. */
function inheritedHostLines(spec: ClusterSpec, node: NodeId): readonly string[] {
  const names = spec.topology.nodes.flatMap((each) => namesInHostsFile(spec, each));
  const text = readFileSync('/etc/hosts', 'utf8');
  // Node.js and others would listen on `::1` for `localhost`, where no link leads.
  return nodesOnOneHost(spec).includes(node)
    ? ['127.0.0.1 localhost', ...withoutNames(text, [...names, 'localhost'])]
    : withoutNames(text, names);
}

/**
 * The fallback without mount namespaces: replaces the names of nodes in the command and the
 * environment with IP addresses.
 */
function withoutHostsFile(
  spec: ClusterSpec,
  node: NodeId,
  command: readonly string[],
  environment: Command['environment'],
  ipAddressOf: (node: NodeId) => string,
): Pick<Command, 'file' | 'arguments' | 'environment'> {
  const hosts = [node, ...receiversOf(spec.topology, node)].flatMap((to) => {
    const { ports } = roleAt(spec, to);
    if (ports === undefined) return [];
    const ipAddress = ipAddressOf(to);
    const listened = [...clientPortsOf(ports), ...ports.peers, ...(ports.optional ?? [])];
    return hostNamesOf(spec, to).map((host) => ({ host, ipAddress, ports: listened }));
  });
  return {
    // As under a hosts file, a shell finds the program, and reports one that cannot be run.
    file: '/bin/sh',
    arguments: ['-c', 'exec "$@"', 'sh', ...commandWithAddresses(command, hosts)],
    environment: environmentWithAddresses(environment, hosts),
  };
}

/**
 * Returns the lines of a hosts file with the nodes' names removed. A resolver that finds two
 * addresses for a name may use either, so existing entries for these names must go.
 */
export function withoutNames(hostsFile: string, nodes: readonly string[]): string[] {
  const nodeNames = new Set(nodes.map((name) => name.toLowerCase()));
  return hostsFile.split('\n').flatMap((line) => {
    const [address, ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    const others = names.filter((name) => !nodeNames.has(name.toLowerCase()));
    return others.length === 0 ? [] : [[address, ...others].join(' ')];
  });
}
