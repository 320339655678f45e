/**
 * Assigns ports to services that listen on every address, when dsp runs in a container that allows
 * no separate networks.
 *
 * Such a service cannot share its port with its links (the proxies that lead to it), or with a
 * second instance. So if a role has several instances that read their port from `PORT`, each gets a
 * different one. A single instance keeps its port, and the links to it move to another port
 * instead, except links from nodes that were given its address.
 */
import { readFileSync } from 'node:fs';
import { createServer, type ListenOptions, type Server } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { environmentError } from '../../core/errors.ts';
import { scratchFolder } from '../../core/host/scratch-folder.ts';
import { clientsHost, type Link, type NodeId } from '../../core/model/ids.ts';
import { hostNamesOf, roleAt } from '../../core/model/roles.ts';
import { roleOf } from '../../core/model/topology.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { Address } from '../../core/seams/system.ts';
import { isDatabase } from '../../wire/database-addresses.ts';
import { launchSpec, trialPlacement } from '../launch-spec.ts';
import { loopbackPerNode, type AddressPlan } from '../network/address-plan.ts';
import { listenersAt, tcpTablesOf } from '../tcp-table.ts';
import { hasHostsFiles } from './hosts-file.ts';

/**
 * Whether this host forbids separate networks, so that installing `ip` and `nft` would not help.
 */
export function forbidsNetworks(): boolean {
  const mounts = readFileSync('/proc/self/mountinfo', 'utf8');
  // A read-only /proc/sys is the sign of an unprivileged container.
  return /^(\S+ ){4}\/proc\/sys ro\b/m.test(mounts) || !hasHostsFiles();
}

/** The ports stay reserved until `resources` is disposed of. */
export async function addressPlanForServices(
  spec: ClusterSpec,
  resources: AsyncDisposableStack,
  signal: AbortSignal,
): Promise<AddressPlan> {
  const services = spec.topology.roles.filter(
    ({ name, listens, replicated, job }) =>
      listens && !replicated && !job && !isDatabase(spec.system.roles[name]!),
  );
  const portOf = (node: NodeId): number => roleAt(spec, node).ports!.client;
  // The nodes that are the only instance of their service.
  const singles = services.flatMap(({ nodes }) => (nodes.length === 1 ? nodes : []));
  const portLocks = new Map<number, Server>();
  // Lock their ports in ascending order, so that two runs cannot wait for each other.
  for (const port of [...new Set(singles.map(portOf))].toSorted((a, b) => a - b))
    portLocks.set(port, releaseWith(await lockPort(port, spec, signal), resources));
  const addressPlan = await loopbackPerNode(spec);
  for (const node of singles)
    resources.use(releaseIfUnneeded(portLocks.get(portOf(node))!, addressPlan.node(node)));
  // The port at which the links to each single instance listen.
  const linkPorts = new Map<NodeId, number>();
  for (const node of singles) linkPorts.set(node, await sparePort(resources));
  // The port at which each of several instances listens itself.
  const nodePorts = new Map<NodeId, number>();
  for (const node of services.flatMap(({ nodes }) => (nodes.length > 1 ? nodes : [])))
    if (portVariableOf(spec, node) !== undefined) nodePorts.set(node, await sparePort(resources));
  const linkPortOf = (link: Link): number | undefined =>
    linkPorts.has(link.to) && !knowsAddress(spec, link) ? linkPorts.get(link.to) : undefined;
  // Replaces the node's client port in an address with `port`, if there is one.
  const moved = <T extends Address>(address: T, node: NodeId, port: number | undefined): T =>
    port !== undefined && address.port === portOf(node) ? { ...address, port } : address;
  const listenPorts = new Map(spec.topology.links.map((link) => [keyOf(link), linkPortOf(link)]));
  const listenAt = <T extends Address>(address: T, link: Link): T =>
    moved(address, link.to, listenPorts.get(keyOf(link)));
  return {
    ...addressPlan,
    node: (node) => moved(addressPlan.node(node), node, nodePorts.get(node)),
    nodeIn(node) {
      const port = nodePorts.get(node);
      const variables = port === undefined ? {} : { [portVariableOf(spec, node)!]: String(port) };
      return { ...addressPlan.nodeIn(node), variables };
    },
    client: (to) => listenAt(addressPlan.client(to), { from: clientsHost, to }),
    link: (link) => listenAt(addressPlan.link(link), link),
    proxyAddresses: (link) =>
      addressPlan.proxyAddresses(link).map(({ listen, upstream }) => ({
        listen: listenAt(listen, link),
        upstream: moved(upstream, link.to, nodePorts.get(link.to)),
      })),
  };
}

const keyOf = ({ from, to }: Link): string => `${from} ${to}`;

/** The node's command and environment, with names instead of IP addresses. */
function settingsOf(spec: ClusterSpec, node: NodeId) {
  using scratch = scratchFolder();
  const placement = trialPlacement(spec, node, 'process', scratch.path);
  return launchSpec(spec, node, { ...placement, ipAddressOf: (other) => other });
}

/**
 * Returns the environment variable that sets the node's port. Undefined if there is none, or if the
 * command has the port too, because that would override the variable.
 */
function portVariableOf(spec: ClusterSpec, node: NodeId): string | undefined {
  const { command = [], environment } = settingsOf(spec, node);
  const port = String(roleAt(spec, node).ports!.client);
  if (command.some((word) => word.split(/\D+/).includes(port))) return undefined;
  return ['PORT', 'SERVER_PORT'].find((name) => environment[name] === port);
}

/**
 * Whether the link's sender may connect to the receiver's declared port, so that the link must keep
 * that port. Clients get their port from the address plan.
 */
function knowsAddress(spec: ClusterSpec, { from, to }: Link): boolean {
  if (from === clientsHost || roleAt(spec, from).readyMade) return false;
  // With a hosts file, a name in the sender's code works too.
  if (hasHostsFiles() && !roleOf(spec.topology, from)!.job) return true;
  const { command = [], environment } = settingsOf(spec, from);
  const words = new Set([...command, ...Object.values(environment)].join(' ').split(/[^\w.-]+/));
  const names = hostNamesOf(spec, to);
  const { dependsOn = [] } = roleAt(spec, from);
  return names.some((name) => words.has(name) || dependsOn.includes(name));
}

const pollsBeforeWarning = 25;
const pollMs = 200;

/**
 * Waits for the lock on a port. Without it, one run's service could take the port while another
 * run's service is restarting.
 */
async function lockPort(port: number, spec: ClusterSpec, signal: AbortSignal): Promise<Server> {
  for (let polls = 0; ; polls++) {
    const lock = await lockOn(port);
    if (lock !== undefined) return lock;
    if (polls === pollsBeforeWarning)
      spec.warn?.(`waiting for another run, whose service has port ${port}`);
    await sleep(pollMs, undefined, { signal }).catch(() => signal.throwIfAborted());
  }
}

/**
 * Releases the lock once the service turns out to listen only on its own address, where it does not
 * conflict with other runs.
 */
function releaseIfUnneeded(lock: Server, { host, port }: Address): Disposable {
  const timer = setInterval(() => {
    const table = tcpTablesOf(process.pid);
    if (!listenersAt(table, host).includes(port)) return;
    clearInterval(timer);
    if (!listenersAt(table, '127.0.0.1').includes(port)) lock.close();
  }, pollMs);
  return { [Symbol.dispose]: () => clearInterval(timer) };
}

/** Below the range that the system uses for outgoing connections. */
const spare = { first: 21_000, last: 29_999 };

/** Finds a port that is neither locked by another run nor in use, and locks it. */
async function sparePort(resources: AsyncDisposableStack): Promise<number> {
  for (let port = spare.first; port <= spare.last; port++) {
    const lock = await lockOn(port);
    if (lock === undefined) continue;
    releaseWith(lock, resources);
    const trial = await tryListen({ port });
    if (trial === undefined) continue;
    await new Promise((resolve) => trial.close(resolve));
    return port;
  }
  throw environmentError(`no port from ${spare.first} to ${spare.last} is free`);
}

/**
 * The lock is an abstract socket: like a port, it is scoped to the network namespace and released
 * when its process exits.
 */
const lockOn = (port: number): Promise<Server | undefined> =>
  tryListen({ path: `\0dsp-port-${port}` });

const releaseWith = (lock: Server, resources: AsyncDisposableStack): Server =>
  resources.adopt(lock, () => void lock.close());

const tryListen = (options: ListenOptions): Promise<Server | undefined> =>
  new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.once('error', () => resolve(undefined));
    server.listen({ ...options, exclusive: true }, () => resolve(server));
  });
