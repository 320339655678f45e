/**
 * How the leader serves a request, from its own client or forwarded by a follower: a read is
 * answered from the state once the leadership is confirmed, a change once a quorum holds it and it
 * is applied.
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
import type { Call, Reply, Request } from './requests.ts';

export interface Caller {
  readonly answer: (reply: Reply) => void;
  /** The request was not executed, and never will be. */
  readonly refuse: (code: SessionErrorCode) => void;
}

export interface LeaderService<C extends Call> {
  /**
   * Calls the caller at most once; not at all if the leader is deposed after the change was
   * appended.
   */
  serve(request: Request<C>, caller: Caller): void;
}

export interface LeaderServiceOptions<Read extends Call, Change extends Call> {
  readonly env: Pick<Env, 'trace'>;
  readonly replica: Pick<Replica<Request<Change>>, 'propose' | 'read'>;
  /** Changes that wait for a quorum. */
  readonly proposals: RequestWaitingList<string, Reply>;
  /** Finds the waiting request of an applied entry. */
  readonly correlation: Correlation;
  readonly isRead: (request: Request<Read> | Request<Change>) => request is Request<Read>;
  /** Answers from the current state. */
  readonly read: (request: Request<Read>) => Reply;
  /** The reply to a change that has been applied: this request is a retry. */
  readonly repliedTo: (request: RequestId) => Reply | undefined;
}

export const leaderService = <Read extends Call, Change extends Call>({
  env,
  replica,
  proposals,
  correlation,
  isRead,
  read,
  repliedTo,
}: LeaderServiceOptions<Read, Change>): LeaderService<Read | Change> => ({
  serve(request, { answer, refuse }) {
    if (isRead(request))
      return replica.read({
        confirmed: () => answer(read(request)),
        abandoned: () => refuse('not-leader'),
      });
    const reply = repliedTo(request);
    if (reply !== undefined) return answer(reply);
    const answerAt = (index: LogIndex) => (reply: Reply) => {
      env.trace('request-answered', { request: correlationId(request), index });
      answer(reply);
    };
    replica.propose(request, {
      appended: (index) =>
        void proposals.add(correlation({ index, request }), {
          answer: answerAt(index),
          expire: () => {},
        }),
      refused: refuse,
    });
  },
});
