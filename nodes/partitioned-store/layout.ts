/** Decides which nodes form the core, which runs consensus, and which are data nodes. */
import { nodeIds, type NodeId } from '../../src/core/model/ids.ts';

/** Three, so that one may fail. */
export const coreNodes = nodeIds(3);

export const isCoreNode = (node: NodeId): boolean => coreNodes.includes(node);

export const dataNodesOf = (members: readonly NodeId[]): readonly NodeId[] =>
  members.filter((node) => !isCoreNode(node));

/** The node that serves this node's clients: itself, or a data node if it is a core node. */
export function servingNode(node: NodeId, members: readonly NodeId[]): NodeId {
  const dataNodes = dataNodesOf(members);
  return isCoreNode(node) ? dataNodes[coreNodes.indexOf(node) % dataNodes.length]! : node;
}
