/** Unmodified Node.js servers as the nodes of a simulated cluster. */
import type { Socket } from 'node:net';
import { resolve } from 'node:path';
import { existsSync, statSync } from 'node:fs';
import { usageError } from '../../core/errors.ts';
import type { NodeId } from '../../core/ids.ts';
import { seededRandom } from '../../core/random.ts';
import {
  addressAt,
  hostNamesOf,
  portsOfLink,
  probeScripts,
  roleAt,
  nameOfRole,
} from '../../core/roles.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { Surroundings } from '../../core/seams/surroundings.ts';
import { roleOf } from '../../core/topology.ts';
import { probeLink, scriptFor } from '../../links/probe.ts';
import { clientsBy } from '../addresses.ts';
import { atTheirAddresses } from '../health.ts';
import { launchSpec } from '../launch-spec.ts';
import { bundleFor } from './nodejs/bundles.ts';
import { type ClientsHost, directName, insteadHint, placeOf } from './nodejs/clients.ts';
import { type NodeCommand, nodeJsProgram } from './nodejs/program.ts';
import { isNodeJs } from './node-command.ts';
import { simulatedHost, type SimulatedPlace, ipAddressAt } from './nodejs/simulated-host.ts';
import { SimulatedSocket } from './nodejs/socket.ts';
import type { SimulatedHostId } from './network/link.ts';
import type { SimulatedNodes } from './runtime.ts';
import type { Simulation } from './simulation.ts';

/** `clients` is the host of the code that talks to the servers. */
export async function servers(spec: ClusterSpec, clients: ClientsHost): Promise<SimulatedNodes> {
  const { nodes } = spec.topology;
  const commands = await commandsOf(spec);
  const nodeNamed = nameResolver(spec);
  const lost = new AbortController();
  let simulation: Simulation;
  const place = (): SimulatedPlace => ({
    network: simulation.network,
    members: nodes,
    nodeNamed,
    refuse(what) {
      const error = usageError(
        `--runtime sim: ${what} is not simulated${placeOf(new Error(what))}`,
        insteadHint,
      );
      lost.abort(error);
      return error;
    },
  });
  const addresses = clientsBy(spec, (node) => addressAt(node, roleAt(spec, node).ports));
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
    health: atTheirAddresses(spec, (node) => addressAt(directName(node), roleAt(spec, node).ports)),
    links: {
      probe(link, timeoutMs, bytesMin) {
        const port = portsOfLink(spec, link)[0]!;
        return probeLink(
          link,
          { host: link.to, port },
          scriptFor(probeScripts(spec), link, bytesMin),
          timeoutMs,
          surroundingsAt(simulation, place(), link.from),
        );
      },
      closedPorts: async (link) =>
        portsOfLink(spec, link).filter((port) => !simulation.network.isListening(link.to, port)),
    },
  };
}

/** A name of several nodes resolves to each of them in turn, as with round-robin DNS. */
function nameResolver(spec: ClusterSpec): (name: string) => NodeId | undefined {
  const named = new Map<string, NodeId[]>();
  for (const node of spec.topology.nodes)
    for (const name of hostNamesOf(spec, node)) named.set(name, [...(named.get(name) ?? []), node]);
  return (name) => {
    const nodes = named.get(name);
    nodes?.push(nodes.shift()!);
    return nodes?.at(-1);
  };
}

/** The command of a node's program, taken apart. */
interface Command {
  /** The program's first file. */
  readonly file: string;
  readonly arguments: readonly string[];
}

/** The programs of the nodes. */
async function commandsOf(spec: ClusterSpec): Promise<ReadonlyMap<NodeId, NodeCommand>> {
  const { nodes } = spec.topology;
  const commands = nodes.map(async (id): Promise<[NodeId, NodeCommand]> => {
    const { ports, workingFolder = '.' } = roleAt(spec, id);
    const folders = { dataFolder: `/var/lib/${id}`, temporaryFolder: `/tmp/${id}` };
    const { command, environment } = launchSpec(spec, id, {
      runtime: 'sim',
      listenHost: '0.0.0.0',
      clientAddress: addressAt(id, ports),
      ipAddressOf: (node) => ipAddressAt(nodes.indexOf(node)),
      ...folders,
    });
    const cwd = resolve(workingFolder);
    const name = nameOfRole(spec.system, roleOf(spec.topology, id)!.name);
    const { file, arguments: given } = parsed(name, command!, cwd);
    const env = { ...process.env, ...environment };
    const argv = [process.execPath, file, ...given];
    return [id, { bundle: await bundleFor(file), argv, env, cwd, ...folders }];
  });
  return new Map(await Promise.all(commands));
}

function parsed(name: string, [program = '', ...given]: readonly string[], cwd: string): Command {
  if (!isNodeJs(program))
    throw usageError(
      `--runtime sim: ${name} is started by ${program}, and only a command that begins with node can be simulated`,
      "command: ['node', 'server.js'], or --runtime process",
    );
  const first = given.findIndex((each) => !each.startsWith('-'));
  const file = resolve(cwd, given[first] ?? '');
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
