/**
 * Serves a request on the leader, from its own client or forwarded by a follower. A read is served
 * from the state once the leadership is confirmed. A change is acknowledged once a quorum holds it
 * and it is applied.
 */
import type { SessionErrorCode } from '../../src/core/model/error-registry.ts';
import type { Replica } from '../patterns/leader-and-followers/leader-and-followers.ts';
import {
  correlationId,
  type RequestId,
} from '../patterns/idempotent-receiver/idempotent-receiver.ts';
import type { Correlation } from '../patterns/request-waiting-list/correlation.ts';
import type { RequestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import type { LogIndex } from '../patterns/write-ahead-log/entry.ts';
import type { Env } from '../sdk/env.ts';
import type { ClientCall, ClientReply, ClientRequest } from './requests.ts';

export interface ReplyCallbacks {
  readonly respond: (reply: ClientReply) => void;
  /** The request was not executed, and never will be. */
  readonly refuse: (code: SessionErrorCode) => void;
}

export interface LeaderService<C extends ClientCall> {
  /**
   * Calls the caller at most once; not at all if the leader is deposed after the change was
   * appended.
   */
  serve(request: ClientRequest<C>, caller: ReplyCallbacks): void;
}

export interface LeaderServiceOptions<Read extends ClientCall, Change extends ClientCall> {
  readonly env: Pick<Env, 'trace'>;
  /** This node's member of the replicated log: appends changes, and confirms reads. */
  readonly replica: Pick<Replica<ClientRequest<Change>>, 'propose' | 'read'>;
  /** Changes that wait for a quorum. */
  readonly proposals: RequestWaitingList<string, ClientReply>;
  /** Computes the key under which a change waits in `proposals` until its entry is applied. */
  readonly correlation: Correlation;
  readonly isRead: (
    request: ClientRequest<Read> | ClientRequest<Change>,
  ) => request is ClientRequest<Read>;
  /** Serves a read from the current state. */
  readonly read: (request: ClientRequest<Read>) => ClientReply;
  /** The stored reply if the change has already been applied, which makes this request a retry. */
  readonly repliedTo: (request: RequestId) => ClientReply | undefined;
}

export const leaderService = <Read extends ClientCall, Change extends ClientCall>({
  env,
  replica,
  proposals,
  correlation,
  isRead,
  read,
  repliedTo,
}: LeaderServiceOptions<Read, Change>): LeaderService<Read | Change> => ({
  serve(request, { respond, refuse }) {
    if (isRead(request))
      return replica.read({
        confirmed: () => respond(read(request)),
        abandoned: () => refuse('not-leader'),
      });
    const reply = repliedTo(request);
    if (reply !== undefined) return respond(reply);
    /** Returns the callback that responds when the entry at `index` has been applied. */
    const replyAt = (index: LogIndex) => (reply: ClientReply) => {
      env.trace('request-answered', { request: correlationId(request), index });
      respond(reply);
    };
    replica.propose(request, {
      appended: (index) =>
        void proposals.add(correlation({ index, request }), {
          complete: replyAt(index),
          // The client's timeout comes from the gateway, which has its own waiting list.
          expire: () => {},
        }),
      refused: refuse,
    });
  },
});
