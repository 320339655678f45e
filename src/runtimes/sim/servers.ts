/** Unmodified Node.js servers as the nodes of a simulated cluster. */
import type { Socket } from 'node:net';
import { resolve } from 'node:path';
import { existsSync, statSync } from 'node:fs';
import { usageError } from '../../core/errors.ts';
import type { NodeId } from '../../core/ids.ts';
import { seededRandom } from '../../core/random.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { Surroundings } from '../../core/seams/surroundings.ts';
import type { NodeAddress, Server, System } from '../../core/seams/system.ts';
import { probeLink, scriptFor } from '../../links/probe.ts';
import { clientsBy } from '../clients-by.ts';
import { serverNode } from '../server-node.ts';
import { bundleFor } from './nodejs/bundles.ts';
import { type ClientsHost, directName, insteadHint, placeOf } from './nodejs/clients.ts';
import { type NodeCommand, nodeJsProgram } from './nodejs/program.ts';
import { isNodeJs } from './node-command.ts';
import { simulatedHost, type SimulatedPlace } from './nodejs/simulated-host.ts';
import { SimulatedSocket } from './nodejs/socket.ts';
import type { SimulatedHostId } from './network/link.ts';
import type { SimulatedNodes } from './runtime.ts';
import type { Simulation } from './simulation.ts';

/** `clients` is the host of the code that talks to the servers. */
export async function servers(
  spec: ClusterSpec,
  server: Server,
  clients: ClientsHost,
): Promise<SimulatedNodes> {
  const {
    system,
    topology: { nodes },
    options,
  } = spec;
  const commands = await commandsOf(spec, server);
  const lost = new AbortController();
  let simulation: Simulation;
  const place = (): SimulatedPlace => ({
    network: simulation.network,
    members: nodes,
    refuse(what) {
      const error = usageError(
        `--runtime sim: ${what} is not simulated${placeOf(new Error(what))}`,
        insteadHint,
      );
      lost.abort(error);
      return error;
    },
  });
  const addresses = clientsBy(system, nodes, (node) => addressOf(node, server));
  const direct = (node: NodeId): NodeAddress => addressOf(directName(node), server);
  return {
    program: nodeJsProgram(
      (node) => commands.get(node)!,
      (env, process) =>
        simulatedHost(process, place(), {
          ...env,
          disk: simulation.disk(env.node),
          occupy: (durationMs) => process.occupy(durationMs),
        }),
    ),
    lost: lost.signal,
    connect: addresses.connect,
    ...(addresses.clientAddresses && { clientAddresses: addresses.clientAddresses }),
    join(started) {
      simulation = started;
      simulation.time.turnAfterEveryEvent();
      clients.join(simulation.network, nodes);
    },
    health: {
      status: (_, timeoutMs, node) => system.status(direct(node), timeoutMs, node, options),
      ...(system.canBeSetUp && {
        canBeSetUp: (_, timeoutMs, node) =>
          system.canBeSetUp!(direct(node), timeoutMs, node, options),
      }),
    },
    links: {
      probe(link, timeoutMs, bytesMin) {
        const port = link.from === 'clients' ? server.ports.client : server.ports.peers[0]!;
        return probeLink(
          link,
          { host: link.to, port },
          scriptFor(system, link, bytesMin),
          timeoutMs,
          surroundingsAt(simulation, place(), link.from),
        );
      },
      closedPorts: async ({ from, to }) => {
        const ports = from === 'clients' ? [server.ports.client] : server.ports.peers;
        return ports.filter((port) => !simulation.network.isListening(to, port));
      },
    },
  };
}

/** The command of a node's program, taken apart. */
interface Command {
  /** The program's first file. */
  readonly file: string;
  readonly arguments: readonly string[];
}

/** The programs of the nodes. */
export async function commandsOf(
  spec: ClusterSpec,
  server: Server,
): Promise<ReadonlyMap<NodeId, NodeCommand>> {
  const commands = spec.topology.nodes.map(async (id): Promise<[NodeId, NodeCommand]> => {
    const settings = settingsOf(id, server);
    const { dataFolder, temporaryFolder } = settings;
    const node = serverNode(spec, id, settings);
    const { file, arguments: given } = parsed(spec.system, server.command!(node));
    const env = { ...process.env, ...server.environment?.(node) };
    const argv = [process.execPath, file, ...given];
    const bundle = await bundleFor(file);
    return [id, { bundle, argv, env, cwd: process.cwd(), dataFolder, temporaryFolder }];
  });
  return new Map(await Promise.all(commands));
}

const settingsOf = (id: NodeId, server: Server) => ({
  listenHost: '0.0.0.0',
  clientAddress: addressOf(id, server),
  dataFolder: `/var/lib/${id}`,
  temporaryFolder: `/tmp/${id}`,
});

/** The address of a node's ports for clients, under this host name. */
export const addressOf = (host: string, { ports }: Server): NodeAddress => ({
  host,
  port: ports.client,
  others: Object.fromEntries(
    Object.entries(ports.others ?? {}).map(([name, port]) => [name, { host, port }]),
  ),
});

function parsed({ name }: System, [program = '', ...given]: readonly string[]): Command {
  if (!isNodeJs(program))
    throw usageError(
      `--runtime sim: ${name} is started by ${program}, and only a command that begins with node can be simulated`,
      "command: ['node', 'server.js'], or --runtime process",
    );
  const first = given.findIndex((each) => !each.startsWith('-'));
  const file = resolve(given[first] ?? '');
  if (first === -1 || !existsSync(file) || !statSync(file).isFile())
    throw usageError(`--runtime sim: ${name} has no program: ${[program, ...given].join(' ')}`);
  return { file, arguments: given.slice(first + 1) };
}

/** Sockets on one host of the simulation, for probes of its links. */
function surroundingsAt(
  { time, network }: Simulation,
  place: SimulatedPlace,
  from: SimulatedHostId,
): Surroundings {
  const process = { host: from, isProbe: true, run: (callback: () => void) => callback() };
  const host = simulatedHost(process, place, {
    random: seededRandom('probes'),
    wallNow: () => time.nowMs,
    monotonicNow: () => time.nowMs,
    after: (delayMs, callback) => network.time.after(delayMs, callback),
  });
  return {
    connect: (address) => new SimulatedSocket(host, {}).connect(address) as unknown as Socket,
    now: () => time.nowMs,
    timeout: () => new AbortController().signal,
  };
}
