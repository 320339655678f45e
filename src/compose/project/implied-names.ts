/** Adds the host names that a service has in Docker without declaring them itself. */
import { roleNameForm } from '../../core/model/topology.ts';
import type { Service } from './service.ts';
import { hostsOf, settingsOf, hostWordsIn } from './settings.ts';
import { unique } from './values.ts';

/**
 * These are the names that `extra_hosts` give to its fixed address and, if a setting uses them, the
 * names that Docker derives: `shop-db-1`, `db.shop_default` and `HOSTNAME.DOMAINNAME`.
 */
export function withImpliedNames(services: readonly Service[], project: string): Service[] {
  const used = new Set(services.flatMap(settingsOf).flatMap(hostWordsIn));
  const taken = new Set([...services.flatMap(hostsOf), 'localhost']);
  const extraHosts = services.flatMap(({ network }) => network.extraHosts);
  return services.map((service) => {
    const given = extraHosts.filter(({ target }) => service.network.ipAddresses.includes(target));
    const names = unique([
      ...given.map(({ name }) => name),
      ...derivedNames(service, project).filter((name) => used.has(name)),
    ]).filter((name) => !taken.has(name) && roleNameForm.test(name));
    for (const name of names) taken.add(name);
    return names.length === 0 ? service : { ...service, aliases: [...service.aliases, ...names] };
  });
}

function derivedNames({ name, aliases, network, replicas }: Service, project: string): string[] {
  const containers = replicas === 1 ? [`${project}-${name}-1`, `${project}_${name}_1`] : [];
  const domains = network.names.flatMap((each) => [each, `${project}_${each}`]);
  if (network.domainName) domains.push(network.domainName);
  const hosts = [name, ...aliases, ...containers];
  return [...containers, ...hosts.flatMap((host) => domains.map((domain) => `${host}.${domain}`))];
}
