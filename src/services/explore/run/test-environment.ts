/** What a team's tests need to know about a cluster in order to run against it. */
import { roleAt } from '../../../core/model/roles.ts';
import { clientNodes } from '../../../core/model/topology.ts';
import type { Cluster } from '../../../core/seams/runtime.ts';
import type { System } from '../../../core/seams/system.ts';
import type { RecorderOptions } from '../../traffic/recorder.ts';
import { storeProtocolOf } from './refusals.ts';

/**
 * Has `DATABASE_URL` if the cluster has exactly one SQL database, not counting replicas. The URL
 * bypasses the links, so that the tests' own statements are not taken for the service's.
 */
export function testEnvironmentOf(
  { topology, nodes }: Pick<Cluster, 'topology' | 'nodes'>,
  system: System,
): Record<string, string> {
  const databases = topology.roles.filter(({ name, job }) => {
    const role = system.roles[name]!;
    return !job && role.replicaOf === undefined && storeProtocolOf(role)?.family === 'sql';
  });
  if (databases.length !== 1) return {};
  const database = databases[0]!;
  return { DATABASE_URL: system.roles[database.name]!.url!(nodes.address!(database.nodes[0]!)) };
}

/** The link to the service's first instance, and the addresses that the instance itself knows. */
export function recordedServiceOf(
  { topology, nodes, clientAddresses }: Cluster,
  system: System,
): Pick<RecorderOptions, 'upstream' | 'aliases'> {
  const node = clientNodes(topology)[0]!;
  const port = roleAt({ system, topology }, node).ports?.client;
  return {
    upstream: clientAddresses![node]!,
    aliases: [
      nodes.address!(node),
      ...(port === undefined ? [] : [{ host: node, port }]),
      // A service that is set up for actions calls itself `http://localhost`, which is their host.
      { host: 'localhost', port: 80 },
    ],
  };
}
