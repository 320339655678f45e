/** Reads and repairs disks for disk-damage and disk-error. Both faults may make a node exit. */
import type { NodeId } from '../src/core/model/ids.ts';
import type { DiskReading } from '../src/core/seams/host-faults.ts';
import type { Cluster, NodeState } from '../src/core/seams/runtime.ts';
import { disksOf } from './clocks-and-disks.ts';

/** The faults of a node's disk, and whether the node is running on it. */
export interface FaultyDisk extends Pick<DiskReading, 'errors' | 'damage' | 'isDamageLasting'> {
  readonly state: NodeState;
}

export async function readFaultyDisk(cluster: Cluster, node: NodeId): Promise<FaultyDisk> {
  const { errors, damage, isDamageLasting } = await disksOf(cluster).read(node);
  const state = await cluster.nodes.state(node);
  return { state, errors, damage, ...(isDamageLasting && { isDamageLasting }) };
}

/** Whether the disk needs no repair. Lasting damage needs one only if the node has given up. */
export const isSound = ({ errors, damage, isDamageLasting, state }: FaultyDisk): boolean =>
  errors === null && (damage.length === 0 || (isDamageLasting === true && state !== 'dead'));

/** Restarts the node on a repaired disk, unless the disk was sound. */
export async function repairDisk(cluster: Cluster, node: NodeId): Promise<void> {
  if (isSound(await readFaultyDisk(cluster, node))) return;
  await disksOf(cluster).repair(node);
  await cluster.nodes.restart(node);
}
