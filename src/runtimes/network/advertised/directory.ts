/**
 * Maps what a node may advertise to clients, in a redirect, a leader hint or a list of members, to
 * the clients' link to that node: its names, its address among the nodes, and its localhost port.
 */
import { clientsHost, type NodeId } from '../../../core/model/ids.ts';
import { nodesOnOneHost, ownedPorts } from '../../../core/model/node-addresses.ts';
import { clientPortsOf, type Deployment, hostNamesOf, roleAt } from '../../../core/model/roles.ts';
import { clientNodes, receiversOf } from '../../../core/model/topology.ts';
import type { Address, ClientRoute, NodeAddress } from '../../../core/seams/system.ts';
import { type Guarded, isAllowed, isLocalhost } from '../../user-databases/stray-addresses.ts';
import { isThisHost } from '../egress/policy.ts';
import { localhostAddress } from '../views/view.ts';

export interface Directory {
  /** An IP address for a node's name, which `route` accepts. Undefined for other names. */
  resolve(name: string): string | undefined;
  /** Undefined if no node has the address, and an error if clients cannot reach that port. */
  route(address: Address): Address | Error | undefined;
}

export interface FullDirectory extends Directory {
  /** Every address of a client port. A name or a port of several nodes leads to the first. */
  list(): readonly ClientRoute[];
}

export interface KnownAddresses {
  /** The address of the clients' link to the node. */
  client(node: NodeId): NodeAddress;
  /** The IP address at which all nodes know the node. Undefined if each has another. */
  readonly advertised?: ((node: NodeId) => string) | undefined;
}

export function directoryOf(spec: Guarded, addresses: KnownAddresses): FullDirectory {
  const nodes = spec.topology.roles
    .filter(({ listens, external }) => listens && !external)
    .flatMap((role) => role.nodes);
  const names = new Map(
    nodes.map((node) => [node, hostNamesOf(spec, node).map((name) => name.toLowerCase())]),
  );
  const named = (name: string): readonly NodeId[] =>
    nodes.filter((node) => names.get(node)!.includes(name.toLowerCase().replace(/\.$/, '')));
  // The links to containers on a bridge are ports of 127.0.0.1, so their host identifies no node.
  const hasOwnHost = (node: NodeId): boolean => addresses.client(node).host !== localhostAddress;
  const ipAddressOf = (node: NodeId): string =>
    hasOwnHost(node) ? addresses.client(node).host : `127.0.255.${nodes.indexOf(node) + 1}`;
  const linksOf = (node: NodeId): readonly Address[] => {
    const { host, port, others } = addresses.client(node);
    const otherNames = Object.keys(roleAt(spec, node).ports?.others ?? {});
    return [{ host, port }, ...otherNames.map((name) => others[name]!)];
  };
  const linkTo = (node: NodeId, port: number): Address | undefined =>
    linksOf(node)[clientPortsOf(roleAt(spec, node).ports).indexOf(port)];
  const atLocalhost = localhostTargets(spec);
  const targetOf = ({ host, port }: Address): NodePort | undefined => {
    if (isLocalhost({ host, port }) || isThisHost(host)) return atLocalhost.get(port);
    const has = (node: NodeId) =>
      host === ipAddressOf(node) || host === addresses.advertised?.(node);
    const owners = [...named(host), ...nodes.filter(has)];
    const node = owners.find((each) => linkTo(each, port) !== undefined) ?? owners[0];
    return node && { node, port };
  };
  const isLink = ({ host, port }: Address): boolean =>
    nodes.some((node) => linksOf(node).some((link) => link.host === host && link.port === port));
  const routesOf = (
    { node, port }: NodePort,
    hosts: readonly string[],
    at = port,
  ): ClientRoute[] => {
    const link = linkTo(node, port);
    return link ? hosts.map((host) => ({ host, port: at, node, link })) : [];
  };
  return {
    list() {
      const served = receiversOf(spec.topology, clientsHost).filter((node) => nodes.includes(node));
      const ordered = [...new Set([...clientNodes(spec.topology), ...served])];
      const published = [...atLocalhost].filter(([, { node }]) => served.includes(node));
      const routes = [
        ...published.flatMap(([at, target]) => routesOf(target, ['localhost'], at)),
        ...ordered.flatMap((node) => {
          const ipAddresses = [ipAddressOf(node), addresses.advertised?.(node) ?? []].flat();
          const hosts = [...names.get(node)!, ...ipAddresses, 'localhost'];
          const ports = clientPortsOf(roleAt(spec, node).ports);
          return ports.flatMap((port) => routesOf({ node, port }, hosts));
        }),
      ];
      const byAddress = Map.groupBy(routes, ({ host, port }) => `${host} ${port}`);
      return Array.from(byAddress.values(), ([first]) => first!);
    },
    resolve(name) {
      const [node] = named(name);
      const address = { host: name, port: 0 };
      if (node === undefined || isLocalhost(address) || isAllowed(spec, address)) return undefined;
      return ipAddressOf(node);
    },
    route(address) {
      if (isLink(address) || isAllowed(spec, address)) return undefined;
      const target = targetOf(address);
      if (target === undefined) return undefined;
      const { node, port } = target;
      const link = linkTo(node, port);
      if (link !== undefined) return link;
      if (hasOwnHost(node)) return { host: ipAddressOf(node), port };
      const message = `connect ECONNREFUSED ${address.host}:${address.port}: clients reach only the client ports of ${node}; add ${port} to ports.others`;
      return Object.assign(new Error(message), { code: 'ECONNREFUSED', syscall: 'connect' });
    },
  };
}

interface NodePort {
  readonly node: NodeId;
  readonly port: number;
}

/** Where each port of localhost would lead if the system ran on this host without dsp. */
function localhostTargets(deployment: Deployment): ReadonlyMap<number, NodePort> {
  const targets = new Map<number, NodePort>();
  for (const owned of ownedPorts(deployment, nodesOnOneHost(deployment)))
    if (owned.protocol === 'tcp') targets.set(owned.port, owned);
  for (const node of receiversOf(deployment.topology, clientsHost))
    for (const each of roleAt(deployment, node).service?.publishedPorts ?? [])
      if (each.node === node) targets.set(each.published, { node, port: each.target });
  return targets;
}
