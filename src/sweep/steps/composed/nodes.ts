/** Lists of nodes, for the scripts of parts. */
import { majorityOf } from '../../../core/model/ids.ts';
import type { ScenarioCluster } from '../../../core/seams/scenario.ts';

export const without = (nodes: readonly string[], ...others: readonly string[]): string[] =>
  nodes.filter((node) => !others.includes(node));

/** How many nodes may be away while the others still have a majority. */
export const largestMinorityOf = ({ length }: readonly string[]): number =>
  length - majorityOf(length);

/** The other nodes of a follower, the leader first. */
export async function peersOf(cluster: ScenarioCluster, follower: string): Promise<string[]> {
  const followers = await cluster.followers();
  return without([...without(cluster.nodes, ...followers), ...followers], follower);
}
