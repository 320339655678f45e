/** The status of an etcd node: its term, and the leader that it follows, by the member's name. */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Address, DigestRequest, NodeStatus } from '../../src/core/seams/system.ts';
import type { HttpConnection } from '../sdk/host/http-connection.ts';
import { withStatusConnection } from '../sdk/host/status-connections.ts';
import { callGateway, isGatewayJson } from './gateway.ts';
import { askRaftStatus, noMember } from './raft-status.ts';
import { askStateDigest } from './state-digest.ts';

/** A member keeps its name, so the list is requested again only for a leader that it lacks. */
const listedMembers = new WeakMap<HttpConnection, unknown>();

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
  return withStatusConnection(address, signal, async (connection) => {
    const listMembers = async (): Promise<void> => {
      const { members } = await callGateway(connection, 'cluster/member/list', {}, signal);
      listedMembers.set(connection, members);
    };
    const nameOf = (id: string): NodeId | undefined =>
      memberNamed(listedMembers.get(connection), id);
    const hasOldList = listedMembers.has(connection);
    if (!hasOldList) await listMembers();
    const raft = await askRaftStatus(connection, signal);
    if (raft === undefined) throw new Error('/debug/vars shows no running Raft node');
    if (hasOldList && raft.leaderId !== noMember && !nameOf(raft.leaderId)) await listMembers();
    const leader = nameOf(raft.leaderId);
    const state = digest && (await askStateDigest(address, digest, signal));
    return {
      node,
      role: leader === node ? 'leader' : 'follower',
      leader,
      generation: raft.term,
      hasGeneration: true,
      highWaterMark: raft.commitIndex,
      ...(state && { state }),
    };
  });
}

/** Undefined if there is no leader, or for a member that has not published its name yet. */
function memberNamed(members: unknown, id: unknown): NodeId | undefined {
  const all = Array.isArray(members) ? members.filter(isGatewayJson) : [];
  const { name } = all.find((member) => member['ID'] === id) ?? {};
  return typeof name === 'string' && name !== '' ? (name as NodeId) : undefined;
}
