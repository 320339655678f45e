/** Recognises a cluster that is spread over several Compose files, which are started one by one. */
import { dirname, relative } from 'node:path';
import { stemOf } from '../../../../core/model/topology.ts';
import { isSentinel } from './client-port.ts';
import type { ClusterFile } from './cluster-file.ts';
import { isCoordinator } from './families.ts';
import { hasAddressOf } from './service-facts.ts';

/** The files that complete `main`. One with a service of the same name is a variant. */
export function companionsOf(main: ClusterFile, others: readonly ClusterFile[]): string[] {
  const parts = [main];
  for (const other of others) {
    const taken = new Set(parts.flatMap(serviceNamesOf));
    if (other.profiles.length > 0 || serviceNamesOf(other).some((name) => taken.has(name)))
      continue;
    if (isNextMember(main, other) || (parts.length === 1 && isMissingTier(main, other)))
      parts.push(other);
  }
  return parts.slice(1).map(({ file }) => file);
}

const serviceNamesOf = ({ kept, excluded }: ClusterFile): string[] => [
  ...kept.map(({ name }) => name),
  ...excluded,
];

/** `zk1` in one file, and `zk2` in another. Unlike `pg15` and `pg16`, they run one image. */
function isNextMember({ store }: ClusterFile, other: ClusterFile): boolean {
  const [first, second, third] = [...store.members, ...other.store.members];
  return (
    third === undefined &&
    first!.image === second!.image &&
    stemOf(first!.name) === stemOf(second!.name)
  );
}

/** The Sentinels of Redis servers, or the ZooKeeper that brokers name. */
function isMissingTier({ store, kept }: ClusterFile, { store: tier }: ClusterFile): boolean {
  if (tier.members.every(isSentinel))
    return (
      store.product === tier.product &&
      !kept.some((each) => isSentinel(each) || /cluster.enabled\W+yes/.test(each.settings))
    );
  return (
    isCoordinator(tier.product) &&
    !kept.some(({ product }) => product === tier.product) &&
    store.members.some((member) => tier.members.some((each) => hasAddressOf(member, each)))
  );
}

/** Unlike a list of files, `include` resolves each file's paths against its own folder. */
export function includeText({ file, companions }: ClusterFile): string {
  if (companions.length === 0) return '';
  const paths = companions.map((companion) => relative(dirname(file), companion));
  return `# GUESS: these files have the rest of the cluster.\ninclude: ${JSON.stringify(paths).replaceAll('$', () => '$$')}\n`;
}
