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
    const replicaAliases = Array.from({ length: service.replicas }, (_, index) =>
      containerNames(project, service.name, index + 1).filter(
        (name) => used.has(name) && !taken.has(name),
      ),
    );
    return {
      ...service,
      aliases: [...service.aliases, ...names],
      ...(service.replicas > 1 && replicaAliases.flat().length > 0 && { replicaAliases }),
    };
  });
}

/** The first version of Compose joins the parts with underscores. */
const containerNames = (project: string, service: string, replica: number): string[] =>
  ['-', '_'].map((separator) => [project, service, replica].join(separator));

function derivedNames({ name, aliases, network, replicas }: Service, project: string): string[] {
  const containers = replicas === 1 ? containerNames(project, name, 1) : [];
  const domains = network.names.flatMap((each) => [each, `${project}_${each}`]);
  if (network.domainName) domains.push(network.domainName);
  const hosts = [name, ...aliases, ...containers];
  return [...containers, ...hosts.flatMap((host) => domains.map((domain) => `${host}.${domain}`))];
}
