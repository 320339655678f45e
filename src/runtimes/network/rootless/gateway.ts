/**
 * Connects this host to a run's network without root, which a veth pair would need.
 *
 * The network uses a /24 of loopback addresses, so every address in it also exists on this host.
 * dsp's main process listens on the addresses that it and its clients connect to. It hands each
 * accepted connection to a relay (`relay-main.ts`) in the clients' namespace, which dials the same
 * address there. From then on, packets take the same path as under root: through the hub, the
 * network's router, and the proxy of the clients' link to the node. An address that a server
 * advertises is therefore valid on both sides.
 *
 * The relay accepts before it connects, which would hide "connection refused". So a port is open on
 * this host only while it is open inside: a proxy's port unless its link is disconnected, and a
 * node's port while the node listens on it. Only TCP is supported.
 */
import { environmentError } from '../../../core/errors.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { Address, NodeAddress } from '../../../core/seams/system.ts';
import { createMutex } from '../../../network/links/mutex.ts';
import { loopbackSubnets } from '../loopback.ts';
import { hubOf } from '../namespaces/addresses.ts';
import { inNetworkOf } from '../namespaces/namespaces.ts';
import { toxiproxyPort } from '../address-plan.ts';
import { HostPorts } from './host-ports.ts';
import { ListeningPorts } from './listening-ports.ts';
import { startGatewayRelay } from './relay.ts';

export interface Gateway extends Disposable {
  /** The first three bytes of the network's addresses. */
  readonly prefix: string;
  /** A process in the clients' namespace. */
  readonly pid: number;
  /** Makes the node reachable from this host. */
  expose(node: NodeId, exposed: ExposedNode): Promise<void>;
  /** Where this host reaches an address inside the network. */
  onHost(address: Address): Address;
  /** Refuses or accepts new client connections to the node, by default to all nodes. */
  setRefused(isRefused: boolean, node?: NodeId): Promise<void>;
  isListening(node: NodeId, port: number): Promise<boolean>;
}

export interface ExposedNode {
  /** A process in the node's namespace. */
  readonly pid: number;
  readonly address: NodeAddress;
  /** The addresses inside at which the node may listen. */
  readonly listenHosts: () => readonly string[];
  /** The node's IP address that bypasses the clients' link. */
  readonly directHost: string;
  /** The ports of `address` that lead to a proxy of the clients' link. */
  readonly proxied: readonly number[];
}

const pollMs = 20;

/** `hub` is a process in the hub's namespace. `onSpawn` receives the relay's process. */
export async function openGateway(hub: number, onSpawn: (pid: number) => void): Promise<Gateway> {
  const relay = await startGatewayRelay([...inNetworkOf(hub), 'unshare', '--net'], onSpawn);
  const ports = new HostPorts((accepted, target) => relay.forward(accepted, target));
  const prefix = await reserveSubnet(ports);
  const mirrors = new Map<NodeId, Mirror>();
  const timer = setInterval(() => mirrors.forEach((mirror) => mirror.poll()), pollMs);
  return {
    prefix,
    pid: relay.pid,
    async expose(node, exposed) {
      const { address } = exposed;
      for (const each of [address, ...Object.values(address.others)]) await ports.reserve(each);
      const mirror = mirrorOf(exposed, ports);
      mirrors.set(node, mirror);
      await mirror.refresh();
    },
    onHost: (address) => ports.addressOf(address),
    async setRefused(isRefused, node) {
      for (const [each, mirror] of mirrors)
        if (node === undefined || each === node) await mirror.setRefused(isRefused);
    },
    isListening: async (node, port) => (await mirrors.get(node)!.refresh()).has(port),
    [Symbol.dispose]() {
      clearInterval(timer);
      ports[Symbol.dispose]();
    },
  };
}

/** Reserves a subnet by binding Toxiproxy's API port in it, which only one run can do. */
async function reserveSubnet(ports: HostPorts): Promise<string> {
  for (const prefix of loopbackSubnets())
    if (await ports.set(hubOf(prefix), new Set([toxiproxyPort]))) return prefix;
  throw environmentError(
    `port ${toxiproxyPort} is in use at every loopback address`,
    'stop the server that listens there; dsp clean removes what earlier runs left behind',
  );
}

/** Keeps the ports of one node open on this host while they are open inside. */
interface Mirror {
  poll(): void;
  /** Returns the ports at which the node listens. */
  refresh(): Promise<ReadonlySet<number>>;
  setRefused(isRefused: boolean): Promise<void>;
}

function mirrorOf(
  { pid, address, listenHosts, directHost, proxied }: ExposedNode,
  ports: HostPorts,
): Mirror {
  const listening = new ListeningPorts(pid, address.port, listenHosts);
  const exclusively = createMutex();
  let isRefused = false;
  let isPolling = false;
  const updateHostPorts = async (): Promise<void> => {
    await ports.set(address.host, new Set(isRefused ? [] : [...proxied, ...listening.ports]));
    await ports.set(directHost, listening.ports);
  };
  const refresh = (): Promise<ReadonlySet<number>> =>
    exclusively(async () => {
      await listening.read();
      await updateHostPorts();
      return listening.ports;
    });
  return {
    poll() {
      if (isPolling || !listening.isStale()) return;
      isPolling = true;
      // A failure is ignored. Either the namespace has just ended, or the next poll tries again.
      void refresh()
        .catch(() => {})
        .then(() => (isPolling = false));
    },
    refresh,
    setRefused(refused) {
      isRefused = refused;
      return exclusively(updateHostPorts);
    },
  };
}
