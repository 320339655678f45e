/**
 * Ballots: each attempt to decide values has a unique number.
 *
 * Every member has separate ballots: of three members, the first has 1, 4, 7, the second 2, 5, 8.
 * A member never takes a ballot twice, not even after a restart:
 *   n1 proposes "a" in ballot 4, only n2 accepts it, and n1 crashes;
 *   n1 takes ballot 4 again and proposes "b", which n3, n4 and n5 accept: it is chosen;
 *   n2 learns that the value of ballot 4 is chosen, and assumes that it is "a".
 * So a member promises its ballot to itself, on disk, before it sends it to any other member.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';

export type Ballot = number & { readonly __unit: 'ballot' };

export const ballot = (number: number): Ballot => number as Ballot;

/** Before any promise. */
export const noBallot = ballot(0);

/** Returns a new ballot of this member, above all ballots seen. */
export type NextBallot = (seen: Ballot) => Ballot;

export type MakeBallots = typeof ballots;

export const ballots =
  (members: readonly NodeId[], self: NodeId): NextBallot =>
  (seen) =>
    nextBallot(members, self, seen);

/** The lowest ballot of the member that is above `seen`. */
export function nextBallot(members: readonly NodeId[], member: NodeId, seen: Ballot): Ballot {
  // The member's ballots are `first` plus a multiple of the number of members.
  const first = members.indexOf(member) + 1;
  const rounds = Math.floor((seen - first) / members.length) + 1;
  return ballot(first + Math.max(0, rounds) * members.length);
}
