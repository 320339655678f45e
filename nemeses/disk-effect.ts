/** Whether a fault of disks hit something, and the likely cause if it did not. */
import type { NodeId } from '../src/core/model/ids.ts';
import type { FaultEffect } from '../src/core/seams/nemesis.ts';
import type { DiskActivity } from '../src/core/seams/host-faults.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { disksOf } from './clocks-and-disks.ts';

/** What a fault needs to hit besides a disk that is in use. */
interface Condition {
  isMet(activity: DiskActivity, node: NodeId): boolean;
  /** The cause if it is met on no target. */
  readonly otherwise: string;
}

export async function diskEffect(
  cluster: Cluster,
  targets: readonly NodeId[],
  condition?: Condition,
): Promise<FaultEffect> {
  const activities = await Promise.all(
    cluster.nodes.ids.map(async (node) => ({ node, ...(await disksOf(cluster).activity(node)) })),
  );
  const used = activities.filter(({ isUsed }) => isUsed);
  const whose = cluster.topology.roles.length > 1 ? ` of ${cluster.nodes.ids.join(', ')}` : '';
  if (used.length === 0)
    return unusedDisks(cluster, `nothing was written to the data folder${whose}`);
  if (targets.length === 0) return { hit: false, why: 'its nodes were already down or paused' };
  const hit = used.filter(({ node }) => targets.includes(node));
  if (hit.length === 0)
    return { hit: false, why: `nothing was written to the data folder of ${targets.join(', ')}` };
  if (condition === undefined || hit.some((each) => condition.isMet(each, each.node)))
    return { hit: true };
  return { hit: false, why: condition.otherwise };
}

/** `observation` says which data folder is unused. */
export const unusedDisks = ({ hasOtherStorage }: Cluster, observation: string): FaultEffect =>
  hasOtherStorage === true
    ? {
        hit: false,
        why: `${observation}; check that the server keeps its data in \`dataFolder\`, or leave this fault out if it stores nothing`,
        dataFolderUnused: true,
      }
    : { hit: false, why: `${observation}, so the system seems to keep its state in memory only` };
