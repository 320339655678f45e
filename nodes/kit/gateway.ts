/**
 * The gateway: a client's request waits in the node that the client is connected to, until the
 * leader has replied or the request expires.
 *
 * The gateway sends a request to the leader, and sends it again when there is a new leader or a new
 * connection to it: the idempotent receiver makes that safe. A refusal applies to a single attempt
 * only. Two attempts of request 7:
 *   attempt 1 goes to leader A, which appends it and is then cut off;
 *   attempt 2 goes to leader B, which refuses it because its queue is full.
 * Request 7 may still take effect, because A's entry may be committed. So the client gets a
 * definite failure only when every attempt was refused.
 */
import type { SessionErrorCode } from '../../src/core/model/error-registry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import {
  correlationId,
  type RequestId,
} from '../patterns/idempotent-receiver/idempotent-receiver.ts';
import type { RequestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import type { Env } from '../sdk/env.ts';
import type { LeaderService } from './leader-service.ts';
import type { Serve } from './request-server.ts';
import type { ClientCall, ClientReply, ClientRequest } from './requests.ts';

export interface RequestGateway<C extends ClientCall> {
  /** Receives a client's request. */
  readonly receive: Serve<C>;
  /** Called when the leader has replied to the request, or its entry was applied here. */
  receiveReply(request: RequestId, reply: ClientReply): void;
  /** Called for a new leader, or for a new connection to the same one. */
  leaderReached(): void;
}

export interface GatewayOptions<C extends ClientCall> {
  readonly env: Pick<Env, 'node' | 'trace'>;
  leader(): NodeId | undefined;
  /** Serves requests while this node leads. */
  readonly service: LeaderService<C>;
  /** Holds each request by its id until it is completed or expires, and then responds. */
  readonly waiting: RequestWaitingList<string, ClientReply>;
  /** Serves requests by forwarding them to this leader. */
  forwarder(leader: NodeId): LeaderService<C>;
}

interface Pending<C extends ClientCall> {
  readonly request: ClientRequest<C>;
  /** How many attempts were made. They are numbered from 1. */
  attempts: number;
  /** The numbers of the attempts that may have taken effect, or still may. */
  readonly uncertain: Set<number>;
}

export function gateway<C extends ClientCall>(options: GatewayOptions<C>): RequestGateway<C> {
  const { env, service, waiting } = options;
  /** The attempts of each request in `waiting`, by the request's id. */
  const pending = new Map<string, Pending<C>>();

  /** Passes the request to the current leader, which may be this node. */
  const attempt = (id: string, entry: Pending<C>): void => {
    const leader = options.leader();
    if (leader === undefined) return refuseIfCertain(id, entry, 'no-leader');
    const { request } = entry;
    const number = ++entry.attempts;
    entry.uncertain.add(number);
    const server = leader === env.node ? service : options.forwarder(leader);
    server.serve(request, {
      respond(reply) {
        if (leader !== env.node && pending.has(id))
          env.trace('answer-relayed', { request: id, leader });
        waiting.complete(id, reply);
      },
      refuse: (code) => refused(id, number, code),
    });
  };
  /** Called when the leader has not executed this attempt, and never will. */
  const refused = (id: string, number: number, code: SessionErrorCode): void => {
    const entry = pending.get(id);
    if (entry === undefined) return;
    entry.uncertain.delete(number);
    refuseIfCertain(id, entry, code);
  };
  /** Fails the request, unless one of its attempts may have taken effect. */
  const refuseIfCertain = (id: string, entry: Pending<C>, code: SessionErrorCode): void => {
    if (entry.uncertain.size === 0) waiting.complete(id, { ok: false, code });
  };

  return {
    receive(request, respond) {
      const id = correlationId(request);
      const end = (reply: ClientReply): void => {
        pending.delete(id);
        respond(reply);
      };
      const expire = (): void => end({ ok: false, code: 'timeout' });
      if (!waiting.add(id, { complete: end, expire }))
        return respond({ ok: false, code: 'too-many-waiting' });
      // A client may retry a request that is still waiting here: its earlier attempts still count.
      const entry = pending.get(id) ?? { request, attempts: 0, uncertain: new Set<number>() };
      pending.set(id, entry);
      attempt(id, entry);
    },
    receiveReply(request, reply) {
      if (pending.size > 0) waiting.complete(correlationId(request), reply);
    },
    leaderReached() {
      if (options.leader() === undefined) return;
      for (const [id, entry] of pending) attempt(id, entry);
    },
  };
}
