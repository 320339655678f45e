/**
 * Groups the Compose services that are plainly alike. `etcd1`, `etcd2` and `etcd3` are: they have
 * the same image, ports and aliases, and their names differ only in a number or a last letter.
 * `api` and `worker` from the same image are not.
 *
 * Configurations and recorded plans name these groups, so the rules here must not change.
 */
import { stemOf } from '../../core/model/topology.ts';
import { readyMadeFor } from './images.ts';
import { searchableSettings, type Service } from './service.ts';

/** The services of one role: a cluster, or one service. */
export interface Group {
  readonly name: string;
  readonly members: readonly [Service, ...Service[]];
}

/** Returns the groups in the order of the file. Services with zero replicas are left out. */
export function uniformGroups(all: readonly Service[]): Group[] {
  const services = all.filter(({ replicas }) => replicas > 0);
  const takenNames = new Set(services.flatMap(({ name, aliases }) => [name, ...aliases]));
  // Services with the same stem, image and platform may be a cluster. Any other is its own key.
  const candidates = Map.groupBy(services, (service) =>
    mayBeMember(service)
      ? JSON.stringify([stemOf(service.name), service.build ?? service.image, service.platform])
      : service,
  );
  return [...candidates.values()].flatMap(([first, ...others]): Group[] => {
    const members = [first!, ...others] as const;
    if (!areAlike(members, services))
      return members.map((member) => ({ name: member.name, members: [member] }));
    const name = freeName(stemOf(first!.name), members, takenNames);
    takenNames.add(name);
    return [{ name, members }];
  });
}

/** A cluster is named after its stem. That name must be free, or an alias of all its members. */
export function freeName(
  stem: string,
  members: readonly Service[],
  taken: ReadonlySet<string>,
): string {
  const isShared = (alias: string) => members.every(({ aliases }) => aliases.includes(alias));
  // dsp reserves the host name `controller`, which is the usual stem of Kafka's controllers.
  let name = stem === 'controller' ? 'controllers' : stem;
  while (taken.has(name) && !isShared(name)) name += '-cluster';
  return name;
}

/**
 * Whether a service can be a member of a cluster. Jobs and services with replicas cannot. Nor can
 * the official PostgreSQL and MySQL images, which do not replicate: `db1` and `db2` are two
 * databases. Redis is the only ready-made database that can.
 */
export const mayBeMember = ({ image, isJob, replicas }: Service): boolean =>
  !isJob && replicas === 1 && (readyMadeFor(image) ?? 'redis') === 'redis';

/** Whether these candidates are alike. `services` are all services of the project. */
function areAlike(members: readonly Service[], services: readonly Service[]): boolean {
  // Often only one member publishes the ports at which all listen.
  const firstPorts = new Set(members.flatMap(({ ports }) => ports.slice(0, 1)));
  if (members.length < 2 || firstPorts.size > 1) return false;
  const words = new Set(searchableSettings(services).split(/[^\w.-]+/));
  const usedAliases = members
    .flatMap((member) => member.aliases)
    .filter((alias) => words.has(alias));
  if (usedAliases.some((alias) => members.some((each) => !each.aliases.includes(alias))))
    return false;
  // A role starts as a whole, so no other service can start between two of its members. The loop
  // collects the members' outside dependencies transitively; they must not lead back to a member.
  const names = members.map(({ name }) => name);
  const needed = new Set(members.flatMap(({ dependsOn }) => dependsOn)).difference(new Set(names));
  for (const name of needed)
    for (const next of services.find((each) => each.name === name)?.dependsOn ?? [])
      needed.add(next);
  return !names.some((name) => needed.has(name));
}
