/**
 * Sets up the separate networks of a run: each node gets a network namespace with its own address
 * and all ports. The namespaces are connected through a hub, a router namespace that runs the
 * links: the proxies, one for each sender and receiver, on which dsp injects faults. dsp reaches
 * the nodes from this host.
 */
import { clientsHost, type Link, linkName, type NodeId } from '../../../core/model/ids.ts';
import { addressAt, type Deployment, portsOfLink, roleAt } from '../../../core/model/roles.ts';
import type { Address } from '../../../core/seams/system.ts';
import { fixedAddressOf, nodesOnOneHost } from '../../../core/model/node-addresses.ts';
import type { ProxyAddresses } from '../../../network/links/links.ts';
import { keepersGroup } from '../../leftovers/host-interface.ts';
import { closeEgress, type Egress, type EgressSpec } from '../egress/egress.ts';
import { type AddressPlan, toxiproxyPort } from '../address-plan.ts';
import type { Gateway } from '../rootless/gateway.ts';
import { exposeNodes } from '../rootless/expose.ts';
import { type NetworkAddresses, probePort } from './addresses.ts';
import { openHostEnd } from './host-end.ts';
import {
  configure,
  inNetwork,
  inNetworkOf,
  type Namespaces,
  openNamespaces,
} from './namespaces.ts';
import { hubRules, nodeRules } from './rules.ts';
import { spawnGuard } from './spawn-guard.ts';
import { installViews, seesOnlyLocalhost } from '../views/separate-networks.ts';
import { localhostAddress } from '../views/view.ts';

export interface Network extends AsyncDisposable {
  readonly addresses: NetworkAddresses;
  readonly addressPlan: AddressPlan;
  readonly namespaces: Namespaces;
  /** The link's proxy for `probePort`. The address plan lists only those of the node's ports. */
  readonly probeProxy: (link: Link) => ProxyAddresses;
  /** The address by which the nodes know this one: its fixed address, or that in `addresses`. */
  readonly advertised: (node: NodeId) => string;
  /** The addresses, besides the wildcard, at which a listener of the node is reached. */
  readonly listenHostsOf: (node: NodeId) => readonly string[];
  /** Without root: how this host reaches the network. */
  readonly gateway: Gateway | undefined;
  /** Blocks and records the nodes' connections to the outside. */
  readonly egress: Egress;
}

export interface NetworkSpec extends EgressSpec {
  /** Whether nodes see connections as coming from localhost; see `../views/local-senders.ts`. */
  readonly asLocalhost: boolean;
  readonly onSpawn: (pid: number, what: string) => void;
  /**
   * Opens the nodes' namespaces, and returns a pid in each. By default, idle processes hold them.
   */
  readonly openNodes?: (addresses: NetworkAddresses) => Promise<ReadonlyMap<NodeId, number>>;
}

/** Disposal removes this host's interface; the rest ends with the process given to `onSpawn`. */
export async function openNetwork(spec: NetworkSpec): Promise<Network> {
  const { topology, onSpawn, openNodes } = spec;
  const { nodes } = topology;
  // Create the namespaces, and connect the hub with this host.
  const nodesWithKeepers = openNodes === undefined ? nodes : [];
  const opened = await openNamespaces(nodesWithKeepers, (pid) => onSpawn(pid, keepersGroup));
  await using starting = new AsyncDisposableStack();
  const { addresses, gateway } = starting.use(await openHostEnd(opened.hub, nodes, onSpawn));
  const namespaces = openNodes ? { ...opened, nodes: await openNodes(addresses) } : opened;
  // Install the firewalls and routes that lead traffic through the proxies.
  const proxies = proxiesIn(addresses, spec);
  const links = topology.links.map((link) => ({ link, proxies: proxies(link) }));
  await inNetwork(namespaces.hub, ['nft', '-f', '-'], hubRules(addresses, nodes, links));
  await configure(namespaces, addresses, (node) => fixedAddressOf(spec, node));
  await Promise.all(
    Array.from(namespaces.nodes, ([node, pid]) =>
      inNetwork(
        pid,
        ['nft', '-f', '-'],
        nodeRules(addresses, addresses.of(node), seesOnlyLocalhost(spec, node)),
      ),
    ),
  );
  await installViews(spec, namespaces, addresses);
  const advertised = (node: NodeId): string => fixedAddressOf(spec, node) ?? addresses.of(node);
  const onOneHost = nodesOnOneHost(spec);
  const listenHostsOf = (node: NodeId): readonly string[] =>
    onOneHost.includes(node) ? [advertised(node), localhostAddress] : [advertised(node)];
  // Close each node's network to the outside.
  const boundary = { subnet: addresses.subnet, hostAddress: addresses.clients };
  const ipAddressOf = ({ to }: Link): string => advertised(to);
  const egress = starting.use(
    await closeEgress(spec, boundary, ipAddressOf, (node, argument) =>
      spawnGuard(namespaces.nodes.get(node)!, argument, (pid) => onSpawn(pid, `guard of ${node}`)),
    ),
  );
  // The addresses as seen inside the network. A gateway maps some of them to others on this host.
  const inside: AddressPlan = {
    toxiproxy: { host: addresses.hub, port: toxiproxyPort },
    toxiproxyIn: inNetworkOf(namespaces.hub),
    node: (node) => addressAt(addresses.direct(node), roleAt(spec, node).ports),
    nodeIn: (node) => ({
      listenHost: advertised(node),
      prefix: inNetworkOf(namespaces.nodes.get(node)!),
      clientHosts: [addresses.clients, addresses.hub],
    }),
    client: (node) => addressAt(addresses.of(node), roleAt(spec, node).ports),
    proxyAddresses: (link) => proxies(link).slice(0, -1),
    link: (link) => ({
      host: link.from === clientsHost ? addresses.of(link.to) : advertised(link.to),
      port: portsOfLink(spec, link)[0]!,
    }),
  };
  const addressPlan = gateway
    ? await exposeNodes(gateway, inside, topology, namespaces, listenHostsOf)
    : inside;
  const started = starting.move();
  return {
    addresses,
    namespaces,
    advertised,
    listenHostsOf,
    gateway,
    addressPlan,
    probeProxy: (link) => proxies(link).at(-1)!,
    egress,
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}

/** The first port of the proxies in the hub. It is below the range for outgoing connections. */
const proxyPortFirst = 10_000;

/**
 * Assigns a port of the hub to each proxy, and returns a function that gives the proxies of a link.
 * The last is that of its probes.
 */
function proxiesIn(
  addresses: NetworkAddresses,
  deployment: Deployment,
): (link: Link) => readonly ProxyAddresses[] {
  let next = proxyPortFirst;
  const proxies = new Map(
    deployment.topology.links.map((link) => {
      const behind = (port: number): Address => ({ host: addresses.behind(link), port });
      const ofLink = [...portsOfLink(deployment, link), probePort].map((port) => ({
        listen: { host: addresses.hub, port: next++ },
        upstream: behind(port),
      }));
      return [linkName(link), ofLink];
    }),
  );
  return (link) => proxies.get(linkName(link))!;
}
