/**
 * Quorum: enough members that any two quorums have one in common. So every quorum sees what an
 * earlier quorum has stored.
 *
 * It is a majority of the members that the cluster was configured with, reachable or not. Counting
 * only reachable members is wrong: cut five members into two and three, and two of two agree on one
 * thing while the three agree on another. Half is wrong too: of four members, two and two would
 * both be enough.
 */
import { majorityOf, type NodeId } from '../../../src/core/model/ids.ts';

export interface Quorum {
  /** How many members are enough. */
  readonly size: number;
  /** Whether these are enough. Non-members do not count, and duplicates count once. */
  isMet(by: Iterable<NodeId>): boolean;
}

export type MakeQuorum = typeof quorum;

export function quorum(members: readonly NodeId[]): Quorum {
  return quorumOf(members, majorityOf(members.length));
}

/** A quorum of any size; a size below the majority is wrong. */
export function quorumOf(members: readonly NodeId[], size: number): Quorum {
  const known = new Set(members);
  return { size, isMet: (by) => known.intersection(new Set(by)).size >= size };
}
