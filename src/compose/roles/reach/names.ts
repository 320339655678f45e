/**
 * Finds names and addresses that would lead elsewhere than in Docker. In a run, a name means the
 * same on every node, and a node has one IPv4 address.
 */
import type { Service } from '../../project/service.ts';
import { hostsOf, settingsNaming, settingsOf } from '../../project/settings.ts';
import { usedAddressesOf } from '../members.ts';
import type { ReachCheck } from './obstacle.ts';

const ownersOf = (host: string, services: readonly Service[]): Service[] =>
  services.filter((service) => hostsOf(service).includes(host));

/** The host leads to a service too, if that publishes its ports under their own numbers. */
const leadsTo = (address: string, { network: { ipAddresses, published } }: Service): boolean =>
  address === 'host-gateway'
    ? published.length > 0 && published.every((port) => port.published === port.target)
    : ipAddresses.includes(address);

export const checkExtraHosts: ReachCheck = (service, { services }) => {
  const entry = service.network.extraHosts.find(({ name, target }) =>
    ownersOf(name, services).some((owner) =>
      owner === service
        ? ownersOf(target, services).some((other) => other !== service)
        : !leadsTo(target, owner),
    ),
  );
  return (
    entry && {
      at: ['extra_hosts', entry.name],
      problem: `${entry.name} is a name of ${ownersOf(entry.name, services)[0]!.name} on every node, so it cannot lead to ${entry.target}`,
      hint: 'remove the entry, or use another name',
    }
  );
};

export const checkLinkAliases: ReachCheck = ({ network }, { services }) => {
  for (const { name, target } of network.links) {
    const other = ownersOf(name, services).find((owner) => owner.name !== target);
    if (other !== undefined && ownersOf(target, services).length > 0)
      return {
        at: ['links', `${target}:${name}`],
        problem: `${name} is also a name of ${other.name}, and a name means the same on every node`,
        hint: `remove the alias, and write ${target} in the settings`,
      };
  }
  return undefined;
};

export const checkExternalLinks: ReachCheck = (service, { services, isOutside }) => {
  const link = service.network.externalLinks.find(
    ({ name }) =>
      settingsNaming([name], service).length > 0 &&
      ownersOf(name, services).length === 0 &&
      !isOutside(name),
  );
  return (
    link && {
      at: ['external_links', link.target],
      problem: `the container ${link.target} is not part of the run`,
      hint: `add a service or a role named ${link.name}`,
    }
  );
};

/** An outside name server makes no difference, because outside names are blocked anyway. */
export const checkNameServers: ReachCheck = ({ network }, { services }) => {
  const [server] = network.nameServers.flatMap((address) => ownersOf(address, services));
  return (
    server && {
      at: ['dns'],
      problem: `dsp resolves all names itself, so ${server.name} cannot be the name server`,
      hint: 'remove the key, and give the services those names as network aliases',
    }
  );
};

export const checkFixedAddresses: ReachCheck = (service, { services }) => {
  const hint = `write ${service.name} for that address in the settings`;
  const ipv6 = service.network.ipv6Addresses.find((address) =>
    services.flatMap(settingsOf).some(({ value }) => value.includes(address)),
  );
  if (ipv6 !== undefined)
    return {
      at: ['networks', ipv6],
      problem: `nodes have no IPv6, so ${ipv6} would be unreachable`,
      hint,
    };
  const [first, second] = usedAddressesOf(service, services);
  if (second === undefined) return undefined;
  const problem = `a node has one address, here ${first!}, so ${second} would be unreachable`;
  return { at: ['networks', second], problem, hint };
};
