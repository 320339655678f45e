/**
 * Membership: this node's belief about every member, itself included.
 *
 * A suspected member is not dead yet. It has some rounds to refute the suspicion, because the slow
 * node may be the one that suspects it. Time is counted in this node's own rounds, not by its
 * clock:
 *   n1 suspects n2, and is suspended for 5 s; meanwhile n2 refutes;
 *   n1 resumes. By its clock the time is over, and the refutation is still in its buffers.
 * Source: SWIM (Das et al. 2002); Lifeguard (Dadgar et al. 2017) for nodes that are slow
 * themselves.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env } from '../../sdk/env.ts';
import { prevailsOver, type MemberBelief } from './member.ts';

export interface Membership {
  readonly members: readonly MemberBelief[];
  of(node: NodeId): MemberBelief;
  /** Receives another node's belief. Refutes it if it says that this node is suspected or gone. */
  receive(belief: MemberBelief): void;
  suspect(node: NodeId): void;
  /** Starts a round: members that were suspected for long enough are considered dead. */
  nextRound(): void;
  /** This node leaves, and no longer refutes beliefs that it is gone. */
  leave(): void;
}

export interface MembershipOptions {
  readonly nodes: readonly NodeId[];
  readonly incarnation: number;
  /** Rounds that a suspected member has to refute the suspicion. */
  readonly suspicionRounds: number;
}

export function membershipView(
  env: Pick<Env, 'node' | 'trace'>,
  { nodes, incarnation, suspicionRounds }: MembershipOptions,
): Membership {
  const beliefs = new Map<NodeId, MemberBelief>(
    nodes.map((node) => [node, { node, incarnation: 0, state: 'alive' }]),
  );
  /** By suspected member, the rounds until it is considered dead. */
  const roundsLeft = new Map<NodeId, number>();

  const believe = (belief: MemberBelief): void => {
    const { node, state } = belief;
    const before = beliefs.get(node)!.state;
    beliefs.set(node, belief);
    if (state === 'suspect') roundsLeft.set(node, suspicionRounds);
    else roundsLeft.delete(node);
    if (state !== before) env.trace('member-state', { member: node, state });
  };
  believe({ node: env.node, incarnation, state: 'alive' });

  const receive = (belief: MemberBelief): void => {
    const known = beliefs.get(belief.node);
    if (known === undefined || !prevailsOver(belief, known)) return;
    // A belief about another member is adopted. One about this node is refuted.
    if (belief.node !== env.node) believe(belief);
    else if (known.state !== 'left')
      believe({ node: env.node, incarnation: belief.incarnation + 1, state: 'alive' });
  };
  return {
    get members() {
      return [...beliefs.values()];
    },
    of: (node) => beliefs.get(node)!,
    receive,
    suspect: (node) => receive({ ...beliefs.get(node)!, state: 'suspect' }),
    nextRound() {
      for (const [node, left] of roundsLeft)
        if (left > 1) roundsLeft.set(node, left - 1);
        else believe({ ...beliefs.get(node)!, state: 'dead' });
    },
    leave: () => believe({ ...beliefs.get(env.node)!, state: 'left' }),
  };
}
