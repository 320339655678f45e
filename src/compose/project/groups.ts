/**
 * Groups Compose services that form a cluster into one role, which is dsp's term for a set of nodes
 * of the same kind. `etcd1`, `etcd2` and `etcd3` form one: they run the same image, and their names
 * differ only in a number or a last letter. `api` and `worker` from the same image do not.
 */
import { readyMadeFor } from './images.ts';
import { searchableSettings, type Service } from './service.ts';

/** The services of one role: a cluster, or one service. */
export interface Group {
  readonly name: string;
  readonly members: readonly [Service, ...Service[]];
}

/** Returns the groups in the order of the file. Services with zero replicas are left out. */
export function groupServices(all: readonly Service[]): Group[] {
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
    if (!isCluster(members, services))
      return members.map((member) => ({ name: member.name, members: [member] }));
    // A cluster is named after its stem. That name must be free, or an alias of all its members.
    const isShared = (alias: string) => members.every(({ aliases }) => aliases.includes(alias));
    let name = stemOf(first!.name);
    while (takenNames.has(name) && !isShared(name)) name += '-cluster';
    takenNames.add(name);
    return [{ name, members }];
  });
}

/**
 * Whether a service can be a member of a cluster. Jobs and services with replicas cannot. Nor can
 * the official PostgreSQL and MySQL images, which do not replicate: `db1` and `db2` are two
 * databases. Redis is the only ready-made database that can.
 */
const mayBeMember = ({ image, isJob, replicas }: Service): boolean =>
  !isJob && replicas === 1 && (readyMadeFor(image) ?? 'redis') === 'redis';

/** The name without its final number or letter: `etcd` for `etcd1`, and `node` for `node-a`. */
const stemOf = (name: string): string => name.replace(/(?<=.)([-_.]?\d+|[-_.][a-z])$/, '');

/** Whether these candidates can run as one role. `services` are all services of the project. */
function isCluster(members: readonly Service[], services: readonly Service[]): boolean {
  // The nodes of a role listen on the same ports, though often only one member publishes them.
  const firstPorts = new Set(members.flatMap(({ ports }) => ports.slice(0, 1)));
  if (members.length < 2 || firstPorts.size > 1) return false;
  // An alias belongs to a whole role, so members that are addressed individually stay separate.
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
