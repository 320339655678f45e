/**
 * Starts the Toxiproxy container of a run, and sets it up so that each link (the directed route
 * from
 * a node, or the clients, to a node) has its own proxy.
 *
 * The container gets an additional IP address for each link between nodes. A short-lived helper
 * adds them; it shares the container's network and has the single capability NET_ADMIN. The
 * clients' links are ports on the container's main address, published on loopback or reached
 * through a tunnel. The agent, another helper container, shares the same network and probes links
 * from inside.
 */
import { readFileSync } from 'node:fs';
import { diskModelOf } from '../../core/faults/disk-model.ts';
import { clientsHost, type Link, linkName, type NodeId } from '../../core/model/ids.ts';
import { environmentError } from '../../core/errors.ts';
import { clientPortsOf, portsOfLink, roleAt, usesEnv } from '../../core/model/roles.ts';
import type { NodeAddress } from '../../core/seams/system.ts';
import { hostClock, nsPerMs, sleep } from '../../core/time.ts';
import type { ProxyAddresses } from '../../network/links/links.ts';
import type { Prober } from '../../network/links/probe.ts';
import { linkProbeScripts } from '../../network/links/responder.ts';
import { toxiproxyAt } from '../../network/links/toxiproxy.ts';
import { hasHostFaults } from '../capabilities.ts';
import { type Agent, agentAt, type AgentConfig } from './agent.ts';
import { type RunningContainer, startContainer } from './container.ts';
import { disksIn } from './disks.ts';
import {
  type DockerRun,
  type NetworkedRun,
  wildcardAddress,
  publishedAt,
  runFile,
  sidecarSpec,
} from './docker-run.ts';
import { linkAddresses } from './network.ts';
import { pathInImage } from './node-image.ts';
import { accessPorts, ipAddressOf, publishedPorts } from './port-access.ts';
import { agentProber } from './prober.ts';

export interface ProxyContainer extends Disposable {
  /** Toxiproxy's API, at an address that the controller can reach. */
  readonly apiUrl: string;
  readonly logFile: string;
  readonly version: string;
  readonly prober: Prober;
  readonly agent: Agent;
  proxyAddresses(link: Link): readonly ProxyAddresses[];
  /** The address that a peer's name resolves to on a node. */
  linkHost(link: Link): string;
  /** The address at which the controller's clients reach a node. */
  clientAddress(node: NodeId): NodeAddress;
  /** The node's address without a link. `running` is the container that has that address. */
  nodeAddress(node: NodeId, running: RunningContainer): NodeAddress;
  /** Aborted when the tunnel breaks. Absent without a tunnel. */
  readonly lost: AbortSignal | undefined;
}

const apiPort = 8474;
const agentPort = 8475;
const clientPortFirst = 30_001;

/**
 * Resolves when Toxiproxy and the agent respond and all addresses exist. `hostOf` gives a node's
 * name or address in the network.
 */
export async function startProxyContainer(
  run: NetworkedRun,
  hostOf: (node: NodeId) => string,
  signal: AbortSignal,
): Promise<ProxyContainer> {
  const { docker, spec, network, images } = run;
  const addresses = linkAddresses(
    network.subnet,
    spec.topology.links.filter(({ from }) => from !== clientsHost),
  );
  // Every client port of every node, as `node:port`. Its index determines its proxy's port.
  const clientPortKeys = spec.topology.nodes.flatMap((node) =>
    clientPortsOf(roleAt(spec, node).ports).map((port) => `${node}:${port}`),
  );
  /** The port at which Toxiproxy listens for clients of the node's port. */
  const proxyPort = (node: NodeId, port: number) =>
    clientPortFirst + clientPortKeys.indexOf(`${node}:${port}`);
  const log = runFile(spec, 'toxiproxy.log');
  const ports = [apiPort, agentPort, ...clientPortKeys.map((_, i) => clientPortFirst + i)];
  const toxiproxy = await startContainer(docker, {
    ...sidecarSpec(run, 'toxiproxy'),
    image: images.toxiproxy,
    network: network.name,
    environment: { LOG_LEVEL: 'debug' },
    ports: publishedPorts(run, ports),
    noExternalDns: true,
    output: { stdout: log, stderr: log },
  });
  const helpers = [
    startAgent(run, toxiproxy),
    addLinkAddresses(run, toxiproxy, [...addresses.values()]),
  ] as const;
  // Wait for both before a failure is thrown: a container that is still being created would escape
  // the clean-up.
  await Promise.allSettled(helpers);
  const [agentContainer] = await Promise.all(helpers);
  using starting = new DisposableStack();
  const access = starting.use(await accessPorts(run, toxiproxy, ports, agentContainer, hostOf));
  const urlOf = (port: number) => `http://127.0.0.1:${access.ofProxy(port)}`;
  const agent = starting.use(agentAt(urlOf(agentPort)));
  const [host, version] = await Promise.all([
    ipAddressOf(toxiproxy),
    toxiproxyVersion(urlOf(apiPort), toxiproxy, log, signal),
    waitUntilReady(
      'the agent',
      agentContainer,
      () => agent.isReady(),
      signal,
      runFile(spec, 'docker.log'),
    ),
  ]);
  const started = starting.move();
  return {
    apiUrl: urlOf(apiPort),
    logFile: log,
    version,
    prober: agentProber(agent, linkProbeScripts(spec)),
    agent,
    linkHost: (link) => addresses.get(linkName(link))!,
    proxyAddresses: (link) =>
      portsOfLink(spec, link).map((port) => ({
        listen:
          link.from === clientsHost
            ? { host, port: proxyPort(link.to, port) }
            : { host: addresses.get(linkName(link))!, port },
        upstream: { host: hostOf(link.to), port },
      })),
    clientAddress: (node) =>
      publishedAt(roleAt(spec, node).ports, (port) => access.ofProxy(proxyPort(node, port))),
    nodeAddress: (node, running) =>
      publishedAt(roleAt(spec, node).ports, (port) => access.ofNode(node, running, port)),
    lost: access.lost,
    [Symbol.dispose]: () => started.dispose(),
  };
}

/** Runs a short-lived helper that adds the links' addresses to the container's network. */
async function addLinkAddresses(
  run: DockerRun,
  { container }: RunningContainer,
  addresses: readonly string[],
): Promise<void> {
  if (addresses.length === 0) return;
  const script = `printf 'address add %s/32 dev eth0\\n' "$@" | ip -batch -`;
  const helper = await startContainer(run.docker, {
    ...sidecarSpec(run, 'address-helper'),
    image: run.images.node,
    network: `container:${container.id}`,
    command: ['sh', '-c', script, 'sh', ...addresses],
    capabilities: ['NET_ADMIN'],
    user: '0:0',
  });
  const { status, description } = await helper.ended;
  if (status !== 0) {
    throw environmentError(
      `the links' addresses cannot be set in the Toxiproxy container: ${description}`,
      `the helper needs the capability NET_ADMIN in its own network; see ${runFile(run.spec, 'docker.log')}`,
    );
  }
}

function startAgent(run: DockerRun, { container }: RunningContainer): Promise<RunningContainer> {
  const {
    topology: { nodes },
    seed,
  } = run.spec;
  // The agent injects clock and disk faults only into dsp's own demo nodes (`usesEnv`).
  const isFaulty = usesEnv(run.spec.system) && hasHostFaults(run.spec);
  const program = new URL(`./agent-main${ownExtension}`, import.meta.url);
  const faulty = isFaulty
    ? { nodes, seed, diskModel: diskModelOf(run.spec.options), disksIn: disksOfAgent }
    : null;
  const config: AgentConfig = { host: wildcardAddress, port: agentPort, faulty };
  return startContainer(run.docker, {
    ...sidecarSpec(run, 'agent'),
    image: run.images.node,
    network: `container:${container.id}`,
    command: ['node', pathInImage(program), JSON.stringify(config)],
    mounts: isFaulty ? disksIn(run, disksOfAgent) : {},
    user: '0:0',
  });
}

const disksOfAgent = '/disks';

const ownExtension = import.meta.url.endsWith('.ts') ? '.ts' : '.js';

async function toxiproxyVersion(
  apiUrl: string,
  container: RunningContainer,
  log: string,
  signal: AbortSignal,
): Promise<string> {
  using toxiproxy = toxiproxyAt(apiUrl, responseMsMax);
  let version: string | undefined;
  const responds = async () => {
    version = await toxiproxy.version().catch(() => undefined);
    return version !== undefined;
  };
  await waitUntilReady('Toxiproxy', container, responds, signal, log);
  return version!;
}

const readyMsMax = 15_000;
const responseMsMax = 1000;
const pollMs = 20;

/** Polls a helper container until it responds. Throws if it exits first, or takes too long. */
async function waitUntilReady(
  name: string,
  container: RunningContainer,
  responds: () => Promise<boolean>,
  signal: AbortSignal,
  log: string,
): Promise<void> {
  let exit: string | undefined;
  void container.ended.then((end) => (exit = end.description));
  const deadline = AbortSignal.timeout(readyMsMax);
  while (!(await responds())) {
    if (exit !== undefined) {
      const lastLine = readFileSync(log, 'utf8').trimEnd().split('\n').at(-1) ?? '';
      throw environmentError(
        `${name} exited during startup: ${exit}; it logged: "${lastLine}"`,
        `see ${log}`,
      );
    }
    if (deadline.aborted)
      throw environmentError(`${name} did not respond within ${readyMsMax / 1000} s`, `see ${log}`);
    await sleep(hostClock, pollMs * nsPerMs, signal);
  }
}
