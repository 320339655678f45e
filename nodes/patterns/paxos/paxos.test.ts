import { describe, expect, test } from 'vitest';
import { nodeIds, type NodeId } from '../../../src/core/model/ids.ts';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { quorum } from '../quorum/quorum.ts';
import { logIndex, noEntry } from '../write-ahead-log/entry.ts';
import { acceptor, emptyAcceptor } from './acceptor.ts';
import { ballot, ballots } from './ballot.ts';
import { catchingUp } from './catching-up.ts';
import { chosenLog } from './chosen-log.ts';
import type { PaxosMessage } from './messages.ts';
import { PaxosLog } from './paxos.ts';
import { proposer } from './proposer.ts';

const members = nodeIds(3);
const [self, ...others] = members as [NodeId, NodeId, NodeId];

/** One member of three; the others give every promise, and accept nothing. */
function member() {
  const { env: envOf, simulation } = simulatedNode();
  const env = envOf();
  const one = acceptor<string>(env, emptyAcceptor, () => {});
  const applied: string[] = [];
  const chosen = chosenLog<string>(env, {
    acceptor: one,
    mark: noEntry,
    valuesKept: 10,
    nameOf: String,
    apply: ({ command }) => applied.push(command),
  });
  const send = (to: NodeId, { kind, ...message }: PaxosMessage<string>): void => {
    if (!('after' in message && 'ballot' in message)) return;
    const answer = kind === 'trial' ? 'willing' : 'promised';
    log.receive(to, { kind: answer, ballot: message.ballot, accepted: [] });
  };
  const log = new PaxosLog<string>(
    {
      env,
      others,
      quorum: quorum(members),
      nextBallot: ballots(members, self),
      acceptor: one,
      proposer: proposer(),
      journal: { sync: async () => {} },
      chosen,
      catchingUp: catchingUp(env, {
        acceptor: one,
        chosen,
        state: { save: () => null, load: () => {} },
        replyMsMax: 1000,
        compact: async () => {},
        send,
      }),
      noOp: 'no-op',
      nameOf: String,
      heartbeatMs: 75,
      election: { timeoutMsMin: 450, timeoutMsMax: 900 },
      queuedRequestsMax: 10,
      send,
    },
    { leaderChanged: () => {}, failed: (error) => expect.fail(String(error)) },
  );
  const receive = async (command: string): Promise<void> => {
    const value = { slot: logIndex(1), ballot: ballot(5), command };
    log.receive(others[0], { kind: 'learned', values: [value] });
    await simulation.run(1);
  };
  return { log, simulation, applied, receive };
}

describe('a member that learns what is chosen', () => {
  test('applies it as a follower', async () => {
    const { log, applied, receive } = member();
    await receive('b');
    expect([log.role, applied]).toEqual(['follower', ['b']]);
  });

  test('does not as a leader, whose followers may have another value of its ballot', async () => {
    const { log, simulation, applied, receive } = member();
    await simulation.run(950);
    await receive('b');
    expect([log.role, applied]).toEqual(['leader', []]);
  });
});
