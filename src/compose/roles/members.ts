/** Collects what the services of one role do not share: ports, host names, addresses and order. */
import type { MemberDefinition, RoleDefinition } from '../../config/definitions/define-role.ts';
import { present } from '../../core/data/present.ts';
import type { Group } from '../project/groups.ts';
import type { RoleListening } from '../project/listening.ts';
import type { Service } from '../project/service.ts';
import { settingsNaming } from '../project/settings.ts';

/** `common` are the host names of the whole role. */
export function membersOf(
  { members }: Group,
  services: readonly Service[],
  common: readonly string[],
  memberPorts: RoleListening['memberPorts'],
): Pick<RoleDefinition, 'members'> {
  const [{ name: role, replicaAliases }] = members;
  if (replicaAliases !== undefined) {
    const replicas = replicaAliases.map(
      (aliases, index) => [`${role}-${index + 1}`, { aliases }] as const,
    );
    return { members: Object.fromEntries(replicas) };
  }
  const isMember = (name: string): boolean => members.some((member) => member.name === name);
  const definitionOf = (service: Service): MemberDefinition => {
    const { name, aliases, dependsOn, awaitsHealthOf, network } = service;
    const ports = memberPorts?.get(name);
    const earlier = dependsOn.filter(isMember);
    // The name of another service keeps resolving to that service.
    const isOwnName = aliases.includes(network.hostname ?? '');
    return present({
      // The empty fields keep the first member's, which are the role's, from applying.
      ports: ports && { others: {}, optional: [], ...ports },
      aliases: unlessEmpty(aliases.filter((alias) => !common.includes(alias))),
      hostname: isOwnName ? network.hostname : undefined,
      ipAddress: usedAddressesOf(service, services)[0] ?? network.ipAddresses[0],
      dependsOn: unlessEmpty(earlier.filter((other) => awaitsHealthOf.includes(other))),
      startsAfter: unlessEmpty(earlier.filter((other) => !awaitsHealthOf.includes(other))),
    });
  };
  const entries = members
    .filter(({ replicas }) => replicas === 1)
    .map((service) => [service.name, definitionOf(service)] as const)
    .filter(([, definition]) => Object.keys(definition).length > 0);
  return entries.length === 0 ? {} : { members: Object.fromEntries(entries) };
}

/** The fixed addresses of a service that some setting names. */
export const usedAddressesOf = ({ network }: Service, services: readonly Service[]): string[] =>
  network.ipAddresses.filter((address) =>
    services.some((sender) => settingsNaming([address], sender).length > 0),
  );

const unlessEmpty = (names: readonly string[]) => (names.length === 0 ? undefined : names);
