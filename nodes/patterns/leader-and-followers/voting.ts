/**
 * Decides whether a member votes for a candidate. Two rules ensure that an elected leader has every
 * committed entry.
 *
 * A member votes once per generation; otherwise two candidates could win with a common voter. And
 * it votes only for a log that is at least as new as its own: the generation of the last entry
 * decides, then the length. Comparing the length alone is wrong:
 *   A leads generation 2 and appends entries 2, 3, 4, which reach no other member;
 *   B leads generation 3, and its entry 2 is committed on B and C;
 *   if C voted for A's longer log, A would overwrite what clients have seen.
 * Source: Ongaro & Ousterhout 2014, §5.2 and §5.4.1.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { LogPosition } from '../write-ahead-log/entry.ts';

export interface VoteCandidate {
  readonly node: NodeId;
  readonly last: LogPosition;
}

export interface Voter {
  /** The candidate that it has voted for in this generation. */
  readonly votedFor: NodeId | undefined;
  readonly last: LogPosition;
}

export interface Voting {
  /** Whether to vote for the candidate in its generation; the voter has already entered it. */
  grants(candidate: VoteCandidate, voter: Voter): boolean;
  /**
   * Whether it would vote for the candidate in the next generation, in which it has not voted yet.
   */
  wouldGrant(candidate: VoteCandidate, voter: Pick<Voter, 'last'>): boolean;
}

export type MakeVoting = typeof voting;

export function voting(): Voting {
  return {
    grants: (candidate, voter) =>
      hasNotVotedForAnother(candidate, voter) && isUpToDate(candidate.last, voter.last),
    wouldGrant: (candidate, voter) => isUpToDate(candidate.last, voter.last),
  };
}

/** Voting again for the same candidate is allowed: the first reply may have been lost. */
export const hasNotVotedForAnother = (candidate: VoteCandidate, voter: Voter): boolean =>
  voter.votedFor === undefined || voter.votedFor === candidate.node;

/** Whether a log that ends at `log` is at least as new as one that ends at `other`. */
export const isUpToDate = (log: LogPosition, other: LogPosition): boolean =>
  log.generation === other.generation
    ? log.index >= other.index
    : log.generation > other.generation;
