/**
 * A node's belief about a member, and which of two beliefs is newer.
 *
 * Only the member itself increases its incarnation. So a suspicion always refers to a known
 * incarnation, and the member can refute it with the next one. Source: SWIM (Das et al. 2002).
 */
import type { NodeId } from '../../../src/core/model/ids.ts';

/** In ascending order: within one incarnation, the later state in this list wins. */
const states = ['alive', 'suspect', 'dead', 'left'] as const;

export interface Member {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly state: (typeof states)[number];
}

/** Whether the first belief replaces the second. */
export const prevailsOver = (one: Member, other: Member): boolean =>
  one.incarnation === other.incarnation
    ? states.indexOf(one.state) > states.indexOf(other.state)
    : one.incarnation > other.incarnation;

/** More than the number of wrong suspicions of a member between two starts. */
const refutationsMax = 1_000_000;

/**
 * The first incarnation after a start. The number of the start is durable and refutations are only
 * counted in memory, so that a slow disk never delays them; the next start is above them all.
 */
export const incarnationOfStart = (start: number): number => start * refutationsMax;
