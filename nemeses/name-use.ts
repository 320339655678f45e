/** Finds out from the nodes' look-ups and traffic how they address each other. */
import type { NodeId } from '../src/core/model/ids.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';

export interface Callers {
  /** The nodes that have looked up one of its names. */
  readonly byName: readonly NodeId[];
  /** The nodes that have contacted it without that, as after gossip about its address. */
  readonly byAddress: readonly NodeId[];
}

export type CallersOf = (node: NodeId) => Callers;

/** Jobs are left out, because they have finished. */
export async function callersIn(cluster: Cluster): Promise<CallersOf> {
  // Traffic is read first, so that the look-up that preceded a contact cannot be missing.
  const traffic = (await cluster.seenTraffic?.()) ?? [];
  const lookUps = (await cluster.names?.lookUps()) ?? [];
  return (node) => {
    const sendersIn = (pairs: readonly Record<'from' | 'to', NodeId>[]): NodeId[] => {
      const senders = new Set(pairs.filter(({ to }) => to === node).map(({ from }) => from));
      return cluster.nodes.ids.filter((each) => each !== node && senders.has(each));
    };
    const byName = sendersIn(lookUps);
    return { byName, byAddress: sendersIn(traffic).filter((each) => !byName.includes(each)) };
  };
}

/** A system that knows a node by its address does not promise to find it at another. */
export function whyImmovable(node: NodeId, { byName, byAddress }: Callers): string | undefined {
  if (byAddress.length > 0) return `${byAddress[0]} reaches ${node} without looking up its name`;
  return byName.length === 0 ? `no node has looked up the name of ${node}` : undefined;
}

export const whyPinned = (node: NodeId): string =>
  `${node} has saved its first address, and listens only there`;
