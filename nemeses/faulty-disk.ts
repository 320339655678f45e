/** Reads and repairs disks for disk-damage and disk-error. Both faults may make a node exit. */
import type { NodeId } from '../src/core/model/ids.ts';
import type { DiskReading } from '../src/core/seams/host-faults.ts';
import type { Cluster, NodeState } from '../src/core/seams/runtime.ts';
import { disksOf } from './clocks-and-disks.ts';

/** The faults of a node's disk, and whether the node is running on it. */
export interface FaultyDisk extends Pick<DiskReading, 'errors' | 'damage'> {
  readonly state: NodeState;
}

export async function readFaultyDisk(cluster: Cluster, node: NodeId): Promise<FaultyDisk> {
  const { errors, damage } = await disksOf(cluster).read(node);
  return { state: await cluster.nodes.state(node), errors, damage };
}

/** Whether the disk has neither errors nor damage. */
export const isSound = ({ errors, damage }: FaultyDisk): boolean =>
  errors === null && damage.length === 0;

/** Restarts the node on a repaired disk, unless the disk was sound. */
export async function repairDisk(cluster: Cluster, node: NodeId): Promise<void> {
  if (isSound(await readFaultyDisk(cluster, node))) return;
  await disksOf(cluster).repair(node);
  await cluster.nodes.restart(node);
}
