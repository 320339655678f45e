/** Gives the nodes in separate networks their views (`view.ts`). */
import { environmentError, messageOf } from '../../../core/errors.ts';
import { clientsHost, type NodeId } from '../../../core/model/ids.ts';
import {
  fixedAddressOf,
  localhostPortsOf,
  nodesOnOneHost,
} from '../../../core/model/node-addresses.ts';
import { type Deployment, roleAt } from '../../../core/model/roles.ts';
import type { NetworkAddresses } from '../namespaces/addresses.ts';
import { inNetwork, type Namespaces } from '../namespaces/namespaces.ts';
import { appearsLocal } from './local-senders.ts';
import { viewRules } from './rules.ts';
import { isPlainView, type NetworkView } from './view.ts';

interface ViewSpec extends Deployment {
  /** Whether connections appear to come from localhost, as far as `appearsLocal` allows. */
  readonly asLocalhost: boolean;
}

/** Whether the node sees all TCP connections as coming from localhost, which needs no view. */
export const seesOnlyLocalhost = (spec: ViewSpec, node: NodeId): boolean =>
  roleAt(spec, node).service?.usesHostNetwork === true ||
  (spec.asLocalhost &&
    spec.topology.nodes.every((from) => from === node || appearsLocal(spec, from, node)));

export async function installViews(
  spec: ViewSpec,
  { nodes }: Namespaces,
  addresses: NetworkAddresses,
): Promise<void> {
  const installed = Array.from(nodes, async ([node, pid]) => {
    const view = viewOf(spec, addresses, node);
    if (isPlainView(view)) return;
    const script = [...(view.localhostPorts ? [routeLoopback] : []), 'exec nft -f -'].join(' && ');
    await inNetwork(pid, ['sh', '-c', script], viewRules(view)).catch((cause: unknown) => {
      throw viewError(node, messageOf(cause));
    });
  });
  await Promise.all(installed);
}

const routeLoopback = 'echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet';

export const viewError = (node: NodeId, output: string): Error =>
  environmentError(
    `cannot translate addresses in the network of ${node}: ${/Error: .*/.exec(output)?.[0] ?? output.trim()}`,
    'that needs the kernel modules nft_nat and, for members with their own ports, nft_socket',
  );

function viewOf(spec: ViewSpec, addresses: NetworkAddresses, node: NodeId): NetworkView {
  const others = spec.topology.nodes.filter((each) => each !== node);
  const destinations = others.flatMap((other) => {
    const fixed = fixedAddressOf(spec, other);
    return fixed === undefined ? [] : [{ from: fixed, to: addresses.of(other) }];
  });
  const localSenders = [clientsHost, ...others]
    .filter((from) => appearsLocal(spec, from, node))
    .map((from) => addresses.of(from));
  const localhostPorts = localhostPortsOf(spec, node).map(({ node: owner, protocol, port }) => ({
    protocol,
    port,
    to: addresses.of(owner),
  }));
  return {
    address: addresses.of(node),
    fixedAddress: fixedAddressOf(spec, node),
    destinations,
    sources: destinations.map(({ from, to }) => ({ from: to, to: from })),
    entrances: [],
    // Status requests come from the hub.
    localSenders:
      spec.asLocalhost && !seesOnlyLocalhost(spec, node) ? [addresses.hub, ...localSenders] : [],
    localhostPorts: nodesOnOneHost(spec).includes(node) ? localhostPorts : undefined,
  };
}
