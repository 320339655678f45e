/** Reads back the states of nodes, as the evidence of a fault. */
import type { NodeId } from '../src/core/model/ids.ts';
import type { Cluster, NodeState } from '../src/core/seams/runtime.ts';

export async function nodeStates(
  { nodes }: Pick<Cluster, 'nodes'>,
  ids: readonly NodeId[],
): Promise<Record<string, NodeState>> {
  return Object.fromEntries(
    await Promise.all(ids.map(async (node) => [node, await nodes.state(node)] as const)),
  );
}
