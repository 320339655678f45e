/**
 * Gives the members of a cluster on a Docker bridge one address each, which they can advertise and
 * by which their peers recognise them (`../network/views`). Without that, a node has another
 * address for each sender, that of the link, and all connections come from the proxy.
 *
 * The sender's keeper translates the receiver's address to that of the link. The link's proxy then
 * dials an *entrance*, an address of the receiver for this link only, from which the receiver's
 * keeper restores the sender's address.
 */
import { text } from 'node:stream/consumers';
import { clientsHost, type Link, linkName, type NodeId } from '../../core/model/ids.ts';
import {
  fixedAddressOf,
  localhostPortsOf,
  nodesOnOneHost,
} from '../../core/model/node-addresses.ts';
import { type Deployment, roleAt } from '../../core/model/roles.ts';
import { receiversOf } from '../../core/model/topology.ts';
import type { ProxyAddresses } from '../../network/links/links.ts';
import { hostEntries, onlyIpv4Localhost } from '../network/host-entries.ts';
import { viewRules } from '../network/views/rules.ts';
import { viewError } from '../network/views/separate-networks.ts';
import { localhostAddress, type NetworkView } from '../network/views/view.ts';
import type { NetworkedRun } from './docker-run.ts';
import type { Keepers } from './keepers.ts';
import { hasRoomFor, linkAddresses } from './network.ts';
import type { ProxyContainer } from './proxy-container.ts';

export interface BridgeViews {
  /** With an addressing in which all nodes know a node by the same address. */
  readonly keepers: Keepers;
  proxyAddresses(link: Link): readonly ProxyAddresses[];
  /** The addresses, besides the wildcard, at which a listener of the node is reached. */
  listenHostsOf(node: NodeId): readonly string[];
}

/** Whether nodes expect certain addresses or are Compose services, which may advertise any. */
export function needsViews({ spec, network }: NetworkedRun): boolean {
  const { nodes } = spec.topology;
  if (nodes.some((node) => fixedAddressOf(spec, node)) || nodesOnOneHost(spec).length > 0)
    return true;
  const services = nodes.map((node) => roleAt(spec, node)).filter(({ service }) => service);
  const links = nodeLinksOf(spec);
  return services.length > 1 && hasRoomFor(network.subnet, links, links.length);
}

const nodeLinksOf = ({ topology }: Deployment): readonly Link[] =>
  topology.links.filter(({ from }) => from !== clientsHost);

export async function installBridgeViews(
  { spec, network }: NetworkedRun,
  keepers: Keepers,
  proxy: ProxyContainer,
): Promise<BridgeViews> {
  const links = nodeLinksOf(spec);
  const onOneHost = nodesOnOneHost(spec);
  const entered = links.filter(({ to }) => !onOneHost.includes(to));
  const entrances = linkAddresses(network.subnet, entered, links.length);
  const advertised = (node: NodeId): string =>
    fixedAddressOf(spec, node) ?? keepers.ipAddresses.get(node)!;
  // A node with a fixed address may still advertise the first one of `eth0`, as memberlist does.
  const addressesOf = (node: NodeId): readonly string[] => [
    ...new Set([advertised(node), keepers.ipAddresses.get(node)!]),
  ];
  const viewOf = (node: NodeId): NetworkView => {
    const receivers = receiversOf(spec.topology, node);
    const linkHost = (to: NodeId): string => proxy.linkHost({ from: node, to });
    const localhostPorts = localhostPortsOf(spec, node)
      .filter((owned) => receivers.includes(owned.node))
      .map(({ node: to, protocol, port }) => ({ protocol, port, to: linkHost(to) }));
    return {
      address: keepers.ipAddresses.get(node)!,
      fixedAddress: fixedAddressOf(spec, node),
      destinations: receivers.flatMap((to) =>
        addressesOf(to).map((from) => ({ from, to: linkHost(to) })),
      ),
      unlinked: spec.topology.nodes
        .filter((other) => other !== node && !receivers.includes(other))
        .flatMap(addressesOf),
      // A peer's datagrams come from the address of the link to it.
      sources: receivers.map((to) => ({ from: linkHost(to), to: advertised(to) })),
      entrances: entered
        .filter(({ to }) => to === node)
        .map((link) => ({
          from: entrances.get(linkName(link))!,
          to: advertised(link.from as NodeId),
        })),
      localSenders: onOneHost.includes(node) ? [network.subnet] : [],
      localhostPorts: onOneHost.includes(node) ? localhostPorts : undefined,
    };
  };
  await Promise.all(
    spec.topology.nodes.map((node) => {
      const entries = hostEntries(spec, [node, ...receiversOf(spec.topology, node)], advertised);
      const hostLines = entries.map(({ host, ipAddress }) => `${ipAddress}\t${host}`);
      return configureKeeper(keepers, node, viewOf(node), hostLines);
    }),
  );
  return {
    keepers: {
      ...keepers,
      addressing: { ...keepers.addressing, advertised, ipAddress: ({ to }) => advertised(to) },
    },
    listenHostsOf: (node) => [
      advertised(node),
      ...(onOneHost.includes(node) ? [localhostAddress] : []),
    ],
    proxyAddresses: (link) =>
      Array.from(proxy.proxyAddresses(link), (each) => ({
        ...each,
        upstream: { ...each.upstream, host: entrances.get(linkName(link)) ?? each.upstream.host },
      })),
  };
}

/** Its arguments are commands of `ip`, rules of `nft`, and the nodes' lines of the hosts file. */
const script = `printf '%s\\n' "$1" | ip -batch -
nft "$2"
standard=$(grep -E 'localhost|ip6-|\\.(docker|containers)\\.internal' /etc/hosts)
printf '%s\\n' "$standard" "$3" >/etc/hosts`;

async function configureKeeper(
  { all, gateway }: Keepers,
  node: NodeId,
  view: NetworkView,
  hostLines: readonly string[],
): Promise<void> {
  // With a local route the kernel responds to ARP, but servers do not find the address on `eth0`.
  const commands = view.entrances.map(({ from }) => `route add local ${from} dev lo`);
  if (view.fixedAddress !== undefined)
    commands.push(
      `address add ${view.fixedAddress}/32 dev eth0`,
      `route replace default via ${gateway} dev eth0 src ${view.fixedAddress}`,
    );
  const steps = [script, ...(view.localhostPorts ? [onlyIpv4Localhost('/etc/hosts')] : [])];
  const exec = await all.get(node)!.container.exec({
    Cmd: [
      'sh',
      '-ec',
      steps.join('\n'),
      'sh',
      commands.join('\n'),
      viewRules(view),
      hostLines.join('\n'),
    ],
    AttachStdout: true,
    AttachStderr: true,
    Tty: true,
  });
  const output = await text(await exec.start({ Tty: true }));
  if ((await exec.inspect()).ExitCode !== 0) throw viewError(node, output);
}
