/** Measures whether a disk fault had an effect, and gives the likely cause if it had none. */
import type { NodeId } from '../src/core/model/ids.ts';
import type { FaultEffect } from '../src/core/seams/nemesis.ts';
import type { DiskActivity } from '../src/core/seams/host-faults.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { disksOf } from './clocks-and-disks.ts';

/** What must have happened for the fault to count as a hit, besides the disk being in use. */
interface Condition {
  isMet(activity: DiskActivity, node: NodeId): boolean;
  /** The reason to report if no target meets the condition. */
  readonly otherwise: string;
}

/**
 * A disk fault is a hit if a target has written to its data folder and meets `condition`. Otherwise
 * the result gives the most general reason why it missed.
 */
export async function diskEffect(
  cluster: Cluster,
  targets: readonly NodeId[],
  condition?: Condition,
): Promise<FaultEffect> {
  const activities = await Promise.all(
    cluster.nodes.ids.map(async (node) => ({ node, ...(await disksOf(cluster).activity(node)) })),
  );
  const used = activities.filter(({ isUsed }) => isUsed);
  const ofNodes = cluster.topology.roles.length > 1 ? ` of ${cluster.nodes.ids.join(', ')}` : '';
  if (used.length === 0)
    return unusedDisks(cluster, `nothing was written to the data folder${ofNodes}`);
  if (targets.length === 0) return { hit: false, why: 'its nodes were already down or paused' };
  const usedTargets = used.filter(({ node }) => targets.includes(node));
  if (usedTargets.length === 0)
    return { hit: false, why: `nothing was written to the data folder of ${targets.join(', ')}` };
  if (condition === undefined || usedTargets.some((each) => condition.isMet(each, each.node)))
    return { hit: true };
  return { hit: false, why: condition.otherwise };
}

/**
 * The miss to report when the data folder was never written. If nodes can store files elsewhere
 * (`hasOtherStorage`), the server is probably misconfigured; otherwise it has no durable state.
 * `observation` starts the explanation.
 */
export const unusedDisks = ({ hasOtherStorage }: Cluster, observation: string): FaultEffect =>
  hasOtherStorage === true
    ? {
        hit: false,
        why: `${observation}; check that the server keeps its data in \`dataFolder\`, or leave this fault out if it stores nothing`,
        dataFolderUnused: true,
      }
    : { hit: false, why: `${observation}, so the system seems to keep its state in memory only` };
