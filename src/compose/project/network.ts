/** Reads the keys of a Compose service that say how it is connected to the others. */
import type { ServiceFields } from './fields.ts';
import type { Port } from './ports.ts';
import { unique } from './values.ts';

export interface ServiceNetwork {
  /** Its `network_mode`, unless that is an ordinary network. */
  readonly mode: string | undefined;
  /** The networks that it joins. */
  readonly names: readonly string[];
  readonly hostname: string | undefined;
  readonly domainName: string | undefined;
  readonly ipAddresses: readonly string[];
  readonly ipv6Addresses: readonly string[];
  /** The TCP ports that have a fixed port on the host. */
  readonly published: readonly Port[];
  readonly udpPorts: readonly number[];
  readonly extraHosts: readonly LocalName[];
  readonly links: readonly LocalName[];
  readonly externalLinks: readonly LocalName[];
  readonly nameServers: readonly string[];
}

/** A host name that one service has for an address, a service or a container. */
export interface LocalName {
  readonly name: string;
  readonly target: string;
}

export function serviceNetworkOf(service: ServiceFields): ServiceNetwork {
  const { network_mode: mode = '', networks = {}, ports = [], expose = [] } = service;
  const joined = Object.values(networks);
  const udp = [...ports, ...expose].filter(({ protocol }) => protocol === 'udp');
  return {
    mode: /^(host$|none$|service:|container:)/.test(mode) ? mode : undefined,
    names: joined.length === 0 ? ['default'] : Object.keys(networks),
    hostname: service.hostname || undefined,
    domainName: service.domainname,
    ipAddresses: joined.flatMap(({ ipv4_address }) => ipv4_address || []),
    ipv6Addresses: joined.flatMap(({ ipv6_address }) => ipv6_address || []),
    published: ports.filter(({ protocol, published }) => protocol === 'tcp' && published),
    udpPorts: unique(udp.map(({ target }) => target)),
    extraHosts: Object.entries(service.extra_hosts ?? {}).map(([name, target]) => ({
      name,
      target,
    })),
    links: (service.links ?? []).map(parseLink),
    externalLinks: (service.external_links ?? []).map(parseLink),
    nameServers: service.dns ?? [],
  };
}

/** Whether two services are on networks, and have none in common. */
export const areApart = (a: ServiceNetwork, b: ServiceNetwork): boolean =>
  (a.mode ?? b.mode) === undefined && !a.names.some((name) => b.names.includes(name));

function parseLink(link: string): LocalName {
  const [target = '', name = target] = link.split(':');
  return { name, target };
}
