/** Builds the command that starts a node as a process on this host. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { clientsHost, type NodeId } from '../../core/ids.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { NodeConfig, NodeProgram, Server, ServerNode } from '../../core/seams/system.ts';
import { receiversOf } from '../../core/topology.ts';
import { hasHostFaults } from '../capabilities.ts';
import { nodeFlags } from '../node-flags.ts';
import { nodeFolder } from '../nodes.ts';
import { serverNode } from '../server-node.ts';
import { refuseMissingProgram } from './find-program.ts';
import { underHostsFile } from './hosts-file.ts';
import type { NodeCommand } from './node-process.ts';
import type { Places } from '../network/places.ts';

/** The folder that serves as the node's disk. */
export const dataFolderOf = ({ runFolder }: Pick<ClusterSpec, 'runFolder'>, node: NodeId): string =>
  resolve(nodeFolder(runFolder, node), 'data');

/**
 * The command that starts the node. `temporaryFolder` is the run's; each server gets a folder in
 * it.
 */
export function commandOf(
  spec: ClusterSpec,
  places: Places,
  node: NodeId,
  temporaryFolder: string,
): NodeCommand {
  const folder = nodeFolder(spec.runFolder, node);
  const common = { node, folder, dataFolder: dataFolderOf(spec, node), address: places.node(node) };
  const kind = spec.system.node;
  return kind.kind === 'program'
    ? { ...common, ...programCommand(kind, spec, places, common) }
    : {
        ...common,
        ...serverCommand(kind, spec, places, {
          ...common,
          temporaryFolder: join(temporaryFolder, node),
        }),
      };
}

type Common = Pick<NodeCommand, 'node' | 'folder' | 'dataFolder' | 'address'>;
type Command = Pick<NodeCommand, 'file' | 'arguments' | 'environment'>;

function programCommand(
  { module }: NodeProgram,
  spec: ClusterSpec,
  places: Places,
  { node, folder, dataFolder, address }: Common,
): Command {
  const peers = receiversOf(spec.topology, node).map((peer) => [
    peer,
    places.link({ from: node, to: peer }),
  ]);
  const config: NodeConfig = {
    id: node,
    listen: address,
    peers: Object.fromEntries(peers),
    endsWithStdin: true,
    dataFolder,
    hasHostFaults: hasHostFaults(spec),
    traceFile: join(folder, 'trace.jsonl'),
    seed: `${spec.seed}/node/${node}`,
    bugs: spec.bugs,
    options: spec.options,
  };
  return {
    file: process.execPath,
    arguments: [...nodeFlags, fileURLToPath(module)],
    environment: { DSP_NODE: JSON.stringify(config) },
  };
}

function serverCommand(
  server: Server,
  spec: ClusterSpec,
  places: Places,
  { node, folder, dataFolder, temporaryFolder }: Common & Pick<ServerNode, 'temporaryFolder'>,
): Command {
  rmSync(temporaryFolder, { recursive: true, force: true });
  mkdirSync(temporaryFolder, { recursive: true });
  const { listenHost, prefix, clientHosts } = places.nodeIn(node);
  const told = serverNode(spec, node, {
    listenHost,
    clientAddress: places.client(node),
    dataFolder,
    temporaryFolder,
  });
  const command = server.command?.(told) ?? [];
  // MariaDB removes the temporary files of all servers that share a folder with it.
  const environment: Readonly<Record<string, string>> = {
    TMPDIR: temporaryFolder,
    ...server.environment?.(told),
  };
  if (command[0] !== undefined) refuseMissingProgram(command[0], environment['PATH']);
  const hostsFile = join(folder, 'hosts');
  const peers = receiversOf(spec.topology, node).map(
    (to) => `${places.link({ from: node, to }).host} ${to}`,
  );
  const others = withoutNames(readFileSync('/etc/hosts', 'utf8'), spec.topology.nodes);
  // MySQL and others look up the name of each client, and would wait for a name server.
  const clients = clientHosts.map((host) => `${host} ${clientsHost}`);
  const lines = [...others, ...clients, `${listenHost} ${node}`, ...peers];
  writeFileSync(hostsFile, `${lines.join('\n')}\n`);
  const [file, ...args] = [...prefix, ...underHostsFile(hostsFile, command)];
  return { file: file!, arguments: args, environment };
}

/**
 * The lines of a hosts file that do not name a node. A resolver that finds two addresses for a name
 * may use either one, so the nodes' old entries must go.
 */
export function withoutNames(hostsFile: string, nodes: readonly NodeId[]): string[] {
  const known = new Set<string>(nodes);
  return hostsFile.split('\n').flatMap((line) => {
    const [address, ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    const others = names.filter((name) => !known.has(name.toLowerCase()));
    return others.length === 0 ? [] : [[address, ...others].join(' ')];
  });
}
