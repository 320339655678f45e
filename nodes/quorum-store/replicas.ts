/**
 * Sends the requests of quorum reads and writes to all replicas at once. A request is complete when
 * enough of them have replied.
 *
 * A request is identified by its Lamport time, which this node never reuses, not even after a
 * restart. So a late reply matches its own request or none. A member that was not connected is
 * asked as soon as it is, if the request is still open.
 *
 * If too few replicas reply, the error for the client depends on the phase:
 *   the first phase of a write only reads from replicas: nothing has changed, and nothing will;
 *   the second has sent the new value: a replica may have it, and a later read may spread it.
 */
import { SessionError, type SessionErrorCode } from '../../src/core/model/error-registry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { ask } from '../kit/ask.ts';
import type { LamportClock } from '../patterns/lamport-clock/lamport-clock.ts';
import type { Replicas } from '../patterns/leaderless-quorum/leaderless-quorum.ts';
import type { RequestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import type { ReplicaReply, PeerMessage, ReplicaRequest } from './messages.ts';

export interface AskedReplicas extends Replicas<unknown> {
  receive(from: NodeId, reply: ReplicaReply): void;
  /** Called for a new connection to the member: messages sent on the previous one may be lost. */
  connected(to: NodeId): void;
}

export interface ReplicasOptions {
  readonly members: readonly NodeId[];
  readonly clock: LamportClock;
  /** Open requests, by their times. */
  readonly waiting: RequestWaitingList<number, readonly ReplicaReply[]>;
  /** Sends to a member, which may be this node; the message may get lost. */
  readonly send: (to: NodeId, message: PeerMessage) => void;
}

interface OpenRequest {
  readonly message: PeerMessage;
  readonly repliesNeeded: number;
  readonly replies: Map<NodeId, ReplicaReply>;
}

export function askedReplicas({ members, clock, waiting, send }: ReplicasOptions): AskedReplicas {
  const openRequests = new Map<number, OpenRequest>();

  /** Sends the request to all members, and resolves with the first `repliesNeeded` replies. */
  const broadcast = async (
    request: ReplicaRequest,
    repliesNeeded: number,
    timeoutCode: SessionErrorCode,
  ): Promise<readonly ReplicaReply[]> => {
    const time = clock.tick();
    const message = { ...request, time };
    // `ask` resolves with undefined after a timeout, or without sending if too many requests wait.
    const replies = await ask(waiting, time, () => {
      openRequests.set(time, { message, repliesNeeded, replies: new Map() });
      for (const to of members) send(to, message);
      return true;
    });
    const isSent = openRequests.delete(time);
    if (replies !== undefined) return replies;
    throw new SessionError(isSent ? timeoutCode : 'too-many-waiting');
  };

  return {
    async ask(name, count) {
      const replies = await broadcast({ kind: 'ask', name }, count, 'no-quorum');
      return replies.map(({ state }) => state);
    },
    store: (name, state, count) => broadcast({ kind: 'merge', name, state }, count, 'timeout'),
    receive(from, reply) {
      const request = openRequests.get(reply.to);
      if (request === undefined) return;
      request.replies.set(from, reply);
      if (request.replies.size === request.repliesNeeded)
        waiting.complete(reply.to, [...request.replies.values()]);
    },
    connected(to) {
      for (const { message, replies } of openRequests.values())
        if (!replies.has(to)) send(to, message);
    },
  };
}
