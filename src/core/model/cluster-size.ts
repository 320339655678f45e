/** The size of a plan's cluster, for summaries and for the tools that change it. */
import { serviceNodes, type ClusterSize, topologyOf } from './topology.ts';

/** `5 nodes`, or with roles `db, 2 api`. Jobs are left out: they end before the load. */
export function describeCluster(plan: ClusterSize): string {
  if (plan.roles === undefined) return `${plan.nodes} ${plan.nodes === 1 ? 'node' : 'nodes'}`;
  return topologyOf(plan)
    .roles.filter(({ job }) => !job)
    .map(({ name, nodes }) =>
      nodes.length === 1 ? name : `${nodes.length} ${name === 'node' ? 'nodes' : name}`,
    )
    .join(', ');
}

/** The number of nodes that run during the load. */
export const nodeCount = (plan: ClusterSize): number => serviceNodes(topologyOf(plan)).length;

/** Whether `--nodes` changes the cluster. */
export const followsNodes = ({ roles }: ClusterSize): boolean =>
  roles?.some(({ count }) => count === 'nodes') ?? true;

/**
 * `10 clients`, or `calibrated load` for a sweep (a run that tries one fault after another) that
 * chooses the number itself. `sweep.fixed` lists the settings that the user has set.
 */
export const describeClients = ({
  concurrency,
  sweep,
}: {
  readonly concurrency: number;
  readonly sweep?: { readonly fixed: readonly string[] };
}): string =>
  sweep?.fixed.includes('concurrency') === false
    ? 'calibrated load'
    : `${concurrency} ${concurrency === 1 ? 'client' : 'clients'}`;
