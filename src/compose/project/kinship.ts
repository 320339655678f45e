/**
 * The evidence that services of one image are members of one cluster. Sharing an image is not
 * enough: so do an API and its worker, a broker and the job that creates its topics, and the
 * services of a monorepo.
 */
import { basename } from 'node:path';
import { knownImage, readyMadeFor } from './images.ts';
import type { Service } from './service.ts';
import {
  addressesIn,
  hostsOf,
  perService,
  type Setting,
  settingsNaming,
  settingsOf,
} from './settings.ts';

/** Whether numbered services are a cluster, although their ports or host names differ. */
export function areMembers(services: readonly Service[]): boolean {
  const [first, ...others] = services as readonly [Service, ...Service[]];
  if (somePair(services, joins)) return true;
  if (!others.every((other) => runSameProgram(first, other))) return false;
  if (services.some(hasClusterSettings)) return true;
  // Without such settings, Redis servers are separate caches, or a primary with its replicas.
  if (readyMadeFor(first.image)) return false;
  const nameEachOther = somePair(services, (a, b) => names(a, b) && names(b, a));
  // Members wait for the first one. If that waits for a service that it calls, it is a front end.
  const isFrontEnd = others.some(
    (other) => first.dependsOn.includes(other.name) && namesPortOf(first, other),
  );
  return (
    (services.length > 2 && !isFrontEnd) || knownImage(first.image) !== undefined || nameEachOther
  );
}

/** Whether `service` is a peer of `other`, although their names have nothing in common. */
export function isPeerOf(service: Service, other: Service): boolean {
  const both = [service, other];
  if (both.some(({ name }) => otherDuty.test(name)) || !runSameProgram(service, other))
    return false;
  if (clusterNameOf(service) !== undefined && clusterNameOf(service) === clusterNameOf(other))
    return true;
  if (readyMadeFor(service.image)) return false;
  if (haveOwnIdentities(service, other)) return true;
  const areNamedAsMembers = both.every(({ name }) => memberName.test(name));
  return joins(service, other) || (areNamedAsMembers && names(service, other));
}

export const hasClusterSettings = (service: Service): boolean =>
  settingsOf(service).some(({ name, value }) => clusterSetting.test(name || value));

export const somePair = (
  services: readonly Service[],
  test: (a: Service, b: Service) => boolean,
): boolean => services.some((a) => services.some((b) => a !== b && test(a, b)));

export const names = (service: Service, other: Service): boolean =>
  settingsNaming(hostsOf(other), service).length > 0;

/** Like `names`, but with a port, which rules out a word that only happens to be the name. */
export const namesPortOf = (service: Service, other: Service): boolean =>
  addressesIn(service).some(({ host }) => hostsOf(other).includes(host));

/** Whether a setting such as `--join` or `PEERS` names the other service. */
const joins = (service: Service, other: Service): boolean =>
  settingsNaming(hostsOf(other), service).some(namesMembers);

export const namesMembers = ({ name }: Setting): boolean => membershipSetting.test(name);

const clusterSetting =
  /\b(raft|peers?|gossip|quorum|join|seeds|cluster-enabled|initial-cluster|node-id|repl-set|sentinel|announce-ip|patroni-name|zoo(keeper)?-servers)\b/;
const membershipSetting =
  /\b(join|peers?|seeds?|cluster|routes|raft|leader|followers|bootstrap|members|nodes|gossip|voters|zoo(keeper)?-servers|neighbou?rs)\b/;
const memberName = /leader|follower|bootstrap|seed|peer|node|member/i;

/** These join a cluster without a vote or without its data, and would falsify its majority. */
const otherDuty =
  /(^|[-_.])(worker|client|cli|agent|proxy|gateway|router|lb|web|ui|coordinator|controller|sentinel|arbiter|observer|learner|init|setup|tests?|bench)($|[-_.\d])/i;

/** `RAFT_NAME=alpha` and `RAFT_NAME=bravo`, where the list of members is in the image. */
function haveOwnIdentities(a: Service, b: Service): boolean {
  const [first, second] = [a, b].map(identityOf);
  return first !== undefined && second !== undefined && first !== second;
}

const identityOf = perService(
  (service) =>
    settingsOf(service).find(({ name, value }) => value && /\braft-(node-)?(id|name)$/.test(name))
      ?.value,
);

/** MongoDB's replica sets and Redis Cluster are joined by a command, and name no peers. */
const clusterNameOf = perService(
  (service) =>
    settingsOf(service).find(
      ({ name, value }) =>
        (name === 'repl-set' && value !== '') || (name === 'cluster-enabled' && value === 'yes'),
    )?.value,
);

const runSameProgram = (a: Service, b: Service): boolean => programOf(a) === programOf(b);

const programOf = perService(readProgram);

/**
 * The program with its script or subcommand, such as `node server.js` or `cockroach start`. Of a
 * shell script only the last command counts, because a member often waits for another first.
 */
function readProgram({ name, entrypoint = [], command = [] }: Service): string {
  const script = [...entrypoint, ...command].join(' ').replaceAll('\\\n', ' ').trim();
  const last = script.split(/&&|;\s|\n(?!\s*-)/).at(-1)!;
  const words = last
    .split(/\s+/)
    .filter((word) => !/^((\/bin\/)?(ba)?sh|exec|-e?c|-m|-u|-jar|)$/.test(word));
  const isArgument = (word: string, index: number): boolean =>
    word.startsWith('-') ||
    (index > 0 && (name.includes(word) || !/^[a-z:_-]+$|\.([cm]?[jt]s|py|rb|jar|go)$/.test(word)));
  const end = words.findIndex(isArgument);
  return words
    .slice(0, end < 0 ? undefined : end)
    .map((word) => basename(word))
    .join(' ');
}
