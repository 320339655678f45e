/**
 * A node's belief about a member, and which of two beliefs is newer.
 *
 * Only the member itself increases its incarnation. So a suspicion always refers to a known
 * incarnation, and the member can refute it with the next one. Source: SWIM (Das et al. 2002).
 */
import type { NodeId } from '../../../src/core/model/ids.ts';

/** In ascending order: within one incarnation, the later state in this list wins. */
const states = ['alive', 'suspect', 'dead', 'left'] as const;

export interface MemberBelief {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly state: (typeof states)[number];
}

/** Whether the first belief replaces the second. */
export const prevailsOver = (one: MemberBelief, other: MemberBelief): boolean =>
  one.incarnation === other.incarnation
    ? states.indexOf(one.state) > states.indexOf(other.state)
    : one.incarnation > other.incarnation;

/**
 * The range of incarnations reserved for one start of a member. Each refutation uses one, and a
 * member is wrongly suspected far less often than this.
 */
const refutationsMax = 1_000_000;

/**
 * The first incarnation of a member's start with this number. Only the number of starts is on disk.
 * Refutations are counted in memory, so that a slow disk never delays them. The gap between two
 * starts keeps the new incarnation above all that the previous start used.
 */
export const incarnationOfStart = (start: number): number => start * refutationsMax;
