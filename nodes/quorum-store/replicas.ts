/**
 * All replicas, as the quorum's phases use them: a question is sent to every member at once, and is
 * complete when enough have answered.
 *
 * A question is identified by its Lamport time, which this node never reuses, not even after a
 * restart. So a late answer matches its own question or none. A member that was not connected is
 * asked as soon as it is, if the question is still open.
 *
 * If too few replicas answer, the error for the client depends on the phase:
 *   the first phase of a write only reads from replicas: nothing has changed, and nothing will;
 *   the second has sent the new value: a replica may have it, and a later read may spread it.
 */
import { SessionError, type SessionErrorCode } from '../../src/core/model/error-registry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { ask } from '../kit/ask.ts';
import type { LamportClock } from '../patterns/lamport-clock/lamport-clock.ts';
import type { Replicas } from '../patterns/leaderless-quorum/leaderless-quorum.ts';
import type { RequestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import type { ReplicaReply, PeerMessage, Question } from './messages.ts';

export interface AskedReplicas extends Replicas<unknown> {
  receive(by: NodeId, answer: ReplicaReply): void;
  /** Called for a new connection to the member: messages sent on the previous one may be lost. */
  connected(to: NodeId): void;
}

export interface ReplicasOptions {
  readonly members: readonly NodeId[];
  readonly clock: LamportClock;
  /** Open questions, by their times. */
  readonly waiting: RequestWaitingList<number, readonly ReplicaReply[]>;
  /** Sends to a member, which may be this node; the message may get lost. */
  readonly send: (to: NodeId, message: PeerMessage) => void;
}

interface Open {
  readonly message: PeerMessage;
  readonly enough: number;
  readonly answers: Map<NodeId, ReplicaReply>;
}

export function askedReplicas({ members, clock, waiting, send }: ReplicasOptions): AskedReplicas {
  const open = new Map<number, Open>();

  const question = async (
    asked: Question,
    enough: number,
    unanswered: SessionErrorCode,
  ): Promise<readonly ReplicaReply[]> => {
    const time = clock.tick();
    const message = { ...asked, time };
    const answers = await ask(waiting, time, () => {
      open.set(time, { message, enough, answers: new Map() });
      for (const to of members) send(to, message);
      return true;
    });
    const isSent = open.delete(time);
    if (answers !== undefined) return answers;
    throw new SessionError(isSent ? unanswered : 'too-many-waiting');
  };

  return {
    async ask(name, count) {
      const answers = await question({ kind: 'ask', name }, count, 'no-quorum');
      return answers.map(({ state }) => state);
    },
    store: (name, state, count) => question({ kind: 'merge', name, state }, count, 'timeout'),
    receive(by, answer) {
      const asked = open.get(answer.to);
      if (asked === undefined) return;
      asked.answers.set(by, answer);
      if (asked.answers.size === asked.enough)
        waiting.answer(answer.to, [...asked.answers.values()]);
    },
    connected(to) {
      for (const { message, answers } of open.values()) if (!answers.has(to)) send(to, message);
    },
  };
}
