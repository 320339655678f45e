/**
 * The nodes that a node gossips with in a round. They are drawn at random each time, so that a
 * broken link or a dead node cannot keep updates from any node for long.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Random } from '../../../src/core/random.ts';

export interface Partners {
  choose(others: readonly NodeId[]): readonly NodeId[];
  /** Called when a partner has replied. The correct part ignores it. */
  receive(partner: NodeId): void;
}

export type MakePartners = typeof partners;

/** `fanOut`: the number of partners in each round. */
export const partners = (random: Random, fanOut: number): Partners => ({
  choose: (others) => random.shuffle(others).slice(0, fanOut),
  receive: () => {},
});
