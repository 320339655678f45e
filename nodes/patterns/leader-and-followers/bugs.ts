/** Wrong on purpose: members that vote or lead with one classic bug each. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { electionsFrom } from './elections.ts';
import { leadership, type MakeLeadership } from './leadership.ts';
import type { MakeElections } from './member.ts';
import {
  hasNotVotedForAnother,
  isUpToDate,
  type VoteCandidate,
  type MakeVoting,
  type Voter,
} from './voting.ts';

export const votingBugs = {
  'vote-twice-in-generation': {
    mistake: 'votes for every candidate of a generation that asks',
    shows: { under: ['pause', 'kill', 'partition'], as: ['one-leader-per-generation'] },
    part: () => ({
      grants: (candidate, voter) => isUpToDate(candidate.last, voter.last),
      wouldGrant: (candidate, voter) => isUpToDate(candidate.last, voter.last),
    }),
  },
  'ignore-log-in-vote': {
    mistake: 'votes for a candidate without comparing its log',
    shows: {
      under: ['succession', 'kill', 'partition'],
      as: ['not-linearizable', 'committed-entries-agree'],
    },
    part: () => ({ grants: hasNotVotedForAnother, wouldGrant: () => true }),
  },
  // GitHub, 21 October 2018: 43 seconds without a network between two coasts, and replicas were
  // promoted that lacked the last seconds of writes.
  'promote-behind-replica': {
    mistake: 'votes for a candidate that lacks the last entries of the newest generation',
    shows: {
      under: ['partition', 'succession'],
      as: ['not-linearizable', 'committed-entries-agree'],
    },
    part: () => ({
      grants: (candidate, voter) =>
        hasNotVotedForAnother(candidate, voter) && isOfNewestGeneration(candidate, voter),
      wouldGrant: isOfNewestGeneration,
    }),
  },
} satisfies PlantedBugs<MakeVoting>;

const isOfNewestGeneration = (candidate: VoteCandidate, voter: Pick<Voter, 'last'>): boolean =>
  candidate.last.generation >= voter.last.generation;

/** Candidates without a pre-vote. */
export const electionBugs = {
  // Cloudflare, 2 November 2020: a switch cut one link between two members of an etcd cluster. The
  // member that no longer received the leader's heartbeats called elections again and again, and
  // deposed it each time.
  'no-pre-vote': {
    mistake: 'begins a new generation without asking whether a quorum would vote for it',
    shows: { under: ['partition'], as: ['followed-leaders-stay'] },
    part: (member, callbacks) => electionsFrom('vote', member, callbacks),
  },
} satisfies PlantedBugs<MakeElections>;

/** Leaders that do not notice that they were deposed. */
export const leadershipBugs = {
  'stale-leader-reads': {
    mistake: 'assumes that it still leads, and serves reads without asking a quorum',
    // A killed leader serves no requests. One that was cut off or paused does, from an old state.
    shows: { under: ['partition', 'pause', 'succession'], as: ['not-linearizable'] },
    part: (env, options) => ({
      ...leadership(env, options),
      confirm: (confirmed) => confirmed(),
      isFollowed: () => true,
    }),
  },
  'never-step-down': {
    mistake: 'keeps leading although no quorum responds',
    // A leader whose messages still arrive but which receives none keeps the others from electing a
    // leader that could commit entries.
    shows: {
      under: ['partition'],
      as: ['stall'],
      options: { 'partition.shape': 'deaf-leader' },
      faultSeconds: [15, 20],
    },
    part: (env, options) => ({ ...leadership(env, options), isFollowed: () => true }),
  },
} satisfies PlantedBugs<MakeLeadership>;
