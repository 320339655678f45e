/**
 * Translates a system's `outside`, the user's list of addresses that nodes may reach beyond the
 * run, into the destinations that one node's firewall allows.
 */
import { isIP } from 'node:net';
import type { OutsideAddress } from '../../../core/model/outside.ts';
import type { Address } from '../../../core/seams/system.ts';
import { placeholderAddress } from './names.ts';

export interface Boundary {
  /** The addresses of the run. */
  readonly subnet: string;
  /** The host's address in that subnet. */
  readonly hostAddress: string;
}

export interface EgressPolicy extends Boundary {
  /**
   * The allowed host names. The node's DNS resolves each to the placeholder address of its index.
   */
  readonly names: readonly string[];
  readonly routes: readonly EgressRoute[];
  /** The declared ports of the node itself. */
  readonly ownPorts: readonly number[];
}

/** Connections to `address` and `port` are forwarded to `target` from this host. */
export interface EgressRoute {
  readonly address: string;
  /** Defaults to the target's. */
  readonly port?: number;
  readonly target: Address;
  /** The target is part of the run, and not an entry of `outside`. */
  readonly isInRun?: boolean;
}

const dockerHost = 'host.docker.internal';
const localhost = new Set(['localhost', '127.0.0.1', '::1']);

/** Whether this host of an entry of `outside` means the developer's machine. */
export const isThisHost = (host: string): boolean => localhost.has(host) || host === dockerHost;

export const isLoopback = (address: string): boolean =>
  address === '::1' || address.startsWith('127.');

/** Builds a route for each address at which the node may dial an entry of `outside`. */
export function egressPolicy(
  outside: readonly OutsideAddress[],
  boundary: Boundary,
  ownPorts: readonly number[],
): EgressPolicy {
  const names = allowedNames(outside);
  const addressOf = (host: string): string =>
    isIP(host) === 0 ? placeholderAddress(names.indexOf(host)) : host;
  // The developer's machine is reachable as loopback, as `host.docker.internal`, and at the host's
  // address in the subnet.
  const addressesOf = (host: string): readonly string[] => {
    if (localhost.has(host)) return ['127.0.0.1', '::1', ...addressesOf(dockerHost)];
    return [addressOf(host), ...(host === dockerHost ? [boundary.hostAddress] : [])];
  };
  const routes = tcpAddresses(outside).flatMap(({ host, port }) => {
    const target = { host: host === dockerHost ? 'localhost' : host, port };
    // The node's own ports on loopback are never forwarded: a database that sets itself up through
    // localhost:5432 must not reach the developer's.
    return addressesOf(host)
      .filter((address) => !(isLoopback(address) && ownPorts.includes(port)))
      .map((address) => ({ address, target }));
  });
  return { ...boundary, names, routes, ownPorts };
}

/**
 * The host names in `outside`, without IP addresses. `localhost` counts as `host.docker.internal`.
 */
export function allowedNames(outside: readonly OutsideAddress[]): readonly string[] {
  const hosts = tcpAddresses(outside).map(({ host }) => (localhost.has(host) ? dockerHost : host));
  return [...new Set(hosts.filter((host) => isIP(host) === 0))];
}

/** The entries that are not Unix sockets, without a trailing dot in their host names. */
const tcpAddresses = (outside: readonly OutsideAddress[]): readonly Address[] =>
  outside.flatMap((each) =>
    'host' in each ? { ...each, host: each.host.replace(/\.$/, '') } : [],
  );
