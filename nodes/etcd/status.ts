/** The status of an etcd node: its term, and the leader that it follows, by the member's name. */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Address, DigestRequest, NodeStatus } from '../../src/core/seams/system.ts';
import { HttpConnection } from '../sdk/host/http-connection.ts';
import { callGateway, isGatewayJson } from './gateway.ts';
import { askRaftStatus } from './raft-status.ts';
import { askStateDigest } from './state-digest.ts';

/**
 * The node serves all requests without asking the others. Rejects if it does not respond in time.
 */
export async function askEtcdStatus(
  address: Address,
  timeoutMs: number,
  node: NodeId,
  digest?: DigestRequest,
): Promise<NodeStatus> {
  const signal = AbortSignal.timeout(timeoutMs);
  const connection = await HttpConnection.open(address, signal);
  try {
    const { members } = await callGateway(connection, 'cluster/member/list', {}, signal);
    const raft = await askRaftStatus(connection, signal);
    if (raft === undefined) throw new Error('/debug/vars shows no running Raft node');
    const state = digest && (await askStateDigest(address, connection, digest, signal));
    const leader = memberNamed(members, raft.leaderId);
    return {
      node,
      role: leader === node ? 'leader' : 'follower',
      leader,
      generation: raft.term,
      hasGeneration: true,
      highWaterMark: raft.commitIndex,
      ...(state && { state }),
    };
  } finally {
    connection.close();
  }
}

/** Undefined if there is no leader, or for a member that has not published its name yet. */
function memberNamed(members: unknown, id: unknown): NodeId | undefined {
  const all = Array.isArray(members) ? members.filter(isGatewayJson) : [];
  const { name } = all.find((member) => member['ID'] === id) ?? {};
  return typeof name === 'string' && name !== '' ? (name as NodeId) : undefined;
}
