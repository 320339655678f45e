/**
 * Elections: how a member becomes leader, and how it votes for another.
 *
 * A member that suspects the leader first asks whether a quorum would vote for it (pre-vote). Only
 * then does it begin a new generation and ask for votes. Without the pre-vote a member that was cut
 * off would depose a working leader when it comes back:
 *   A leads generation 2 and is followed by B; C is cut off and enters generation 3, 4, 5 …
 *   The link to C is healed: A sees generation 5, steps down; no leader until an election.
 * Source: Ongaro's thesis, §9.6.
 *
 * Voting and starting an election change the generation or the vote, so both run in the update
 * queue.
 */
import { nextGeneration } from '../generation-clock/generation.ts';
import type { Member } from './member.ts';
import type { Candidacy, ElectionCallbacks, Elections } from './role-interfaces.ts';
import { sendDatagram } from './send.ts';

export function elections<Command>(
  member: Member<Command>,
  callbacks: ElectionCallbacks,
): Elections {
  return electionsFrom('pre-vote', member, callbacks);
}

/** Elections that begin with this stage; a won pre-vote is followed by the vote. */
export function electionsFrom<Command>(
  firstStage: Candidacy['stage'],
  member: Member<Command>,
  callbacks: ElectionCallbacks,
): Elections {
  const { env, generations, log, others, quorum, voting } = member;

  /** Starts with its own vote, and asks the others unless its own vote is already a quorum. */
  const askForVotes = async (
    stage: Candidacy['stage'],
    won: () => void | Promise<void>,
  ): Promise<void> => {
    const votes = new Set([env.node]);
    callbacks.becomeCandidate({ kind: 'candidate', stage, votes });
    if (quorum.isMet(votes)) return won();
    for (const to of others) sendDatagram(member, to, { kind: `${stage}-request`, last: log.last });
  };
  const stages = {
    'pre-vote': () => askForVotes('pre-vote', stages.vote),
    vote: async (): Promise<void> => {
      await generations.enterAndVote(nextGeneration(generations.current), env.node);
      await askForVotes('vote', () => callbacks.becomeLeader());
    },
  };

  return {
    stand() {
      env.trace('leader-missed', { generation: generations.current });
      return stages[firstStage]();
    },
    async receiveVoteReply({ stage, votes }, from, { kind, granted }) {
      if (!granted || kind !== `${stage}-answer`) return;
      votes.add(from);
      if (!quorum.isMet(votes)) return;
      if (stage === 'pre-vote') await stages.vote();
      else callbacks.becomeLeader();
    },
    async receiveVoteRequest(candidate, { last }) {
      const { votedFor } = generations;
      const granted = voting.grants({ node: candidate, last }, { votedFor, last: log.last });
      if (granted) callbacks.voted();
      if (granted && votedFor !== candidate) await generations.vote(candidate);
      sendDatagram(member, candidate, { kind: 'vote-answer', granted });
    },
    receivePreVoteRequest(candidate, { last }) {
      const would = voting.wouldGrant({ node: candidate, last }, { last: log.last });
      const granted = would && !callbacks.hasLeader();
      // Granting a pre-vote means that this member has missed the leader too.
      if (granted) env.trace('leader-missed', { generation: generations.current });
      sendDatagram(member, candidate, { kind: 'pre-vote-answer', granted });
    },
  };
}
