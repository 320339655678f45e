/** Adds the step that many Compose files of a Redis Cluster leave to their README: creating it. */
import { nodeNamesOf } from '../../../../core/model/topology.ts';
import { type Literal, printLiteral } from '../../typescript.ts';
import { guess } from '../nodes-draft.ts';
import { clientPortOf } from './client-port.ts';
import type { ClusterFile } from './cluster-file.ts';
import { nodesIn } from './families.ts';

const createsCluster = /--cluster\s+create|CLUSTER_CREATOR|redis-trib|cluster meet/i;

/**
 * The entry of `roles` for that job. Empty if the file has one. `roles` are those of the servers.
 */
export function creatorLines(
  { store, kept, jobs }: ClusterFile,
  roles: readonly string[],
  password: Literal | undefined,
): string[] {
  const { members } = store;
  if (
    nodesIn(members) < 3 ||
    jobs.length > 0 ||
    kept.some(({ settings }) => createsCluster.test(settings))
  )
    return [];
  const { image } = members[0]!;
  const addresses = members.flatMap((member) =>
    nodeNamesOf(member.name, member.service.replicas, 1).map(
      (node) => `${node}:${clientPortOf(member, false)!}`,
    ),
  );
  const program = image.includes('valkey') ? 'valkey-cli' : 'redis-cli';
  const replicas = addresses.length >= 6 ? '1' : '0';
  const command = [
    program,
    '--cluster',
    'create',
    ...addresses,
    '--cluster-replicas',
    replicas,
    '--cluster-yes',
  ];
  return [
    guess('no service creates the cluster, so this job does. Host names need Redis 7'),
    "'create-cluster': {",
    `  job: true, dependsOn: ${printLiteral(roles, '', Infinity)}, image: ${printLiteral(image)},`,
    `  command: ${printLiteral(command, '', Infinity)},`,
    ...(password === undefined
      ? []
      : [`  environment: { REDISCLI_AUTH: String(${printLiteral(password)}) },`]),
    '},',
  ];
}
