/**
 * Probing: each round a node pings one other. If no reply comes within a round, it asks some
 * others to ping that node, because its own link may be broken. If no reply comes within the next
 * round either, it suspects the node.
 *
 * The order of the nodes is shuffled after each pass, so a dead one is found within two passes at
 * most. Drawing a random node each time has no such bound. A ping carries the sender's belief about
 * the receiver, so a suspected node learns of it immediately.
 * Source: SWIM (Das et al. 2002), sections 3.1 and 4.3; Lifeguard's buddy system.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Random } from '../../../src/core/random.ts';
import type { MemberBelief } from './member.ts';
import type { Membership } from './membership.ts';

export type ProbeMessage =
  /** `prober` is the node that wants the reply; the sender differs from it if it only helps. */
  | {
      readonly kind: 'ping';
      readonly prober: NodeId;
      readonly probe: number;
      readonly belief: MemberBelief;
    }
  | { readonly kind: 'ping-for-me'; readonly probe: number; readonly belief: MemberBelief }
  | {
      readonly kind: 'alive';
      readonly prober: NodeId;
      readonly probe: number;
      readonly belief: MemberBelief;
    };

export interface Probing {
  /** Evaluates the open probes, and starts another. */
  nextRound(): void;
  receive(from: NodeId, message: ProbeMessage): void;
}

export interface ProbingOptions {
  readonly node: NodeId;
  readonly random: Random;
  /** How many other nodes are asked to ping as well. */
  readonly helpers: number;
  readonly membership: Membership;
  readonly send: (to: NodeId, message: ProbeMessage) => void;
}

interface Probe {
  readonly number: number;
  readonly target: NodeId;
  /** Whether other nodes have been asked to ping the target. */
  wasHelped: boolean;
}

export function probing({ node, random, helpers, membership, send }: ProbingOptions): Probing {
  let lastProbeNumber = 0;
  /** The probes that have no reply yet. */
  let openProbes: Probe[] = [];
  /** The members that are still to be probed in this pass, taken from the end. */
  let remainingTargets: NodeId[] = [];

  const running = (): NodeId[] =>
    membership.members
      .filter((each) => each.node !== node && (each.state === 'alive' || each.state === 'suspect'))
      .map((each) => each.node);
  const nextTarget = (): NodeId | undefined => {
    const candidates = new Set(running());
    remainingTargets = remainingTargets.filter((each) => candidates.has(each));
    if (remainingTargets.length === 0) remainingTargets = random.shuffle([...candidates]);
    return remainingTargets.pop();
  };
  /**
   * Escalates a probe without a reply: to indirect pings, then to a suspicion. Returns whether the
   * probe stays open.
   */
  const escalate = (probe: Probe): boolean => {
    const { number, target, wasHelped } = probe;
    if (wasHelped) membership.suspect(target);
    else {
      probe.wasHelped = true;
      const others = running().filter((each) => each !== target);
      for (const helper of random.shuffle(others).slice(0, helpers))
        send(helper, { kind: 'ping-for-me', probe: number, belief: membership.of(target) });
    }
    return !wasHelped;
  };

  return {
    nextRound() {
      openProbes = openProbes.filter(escalate);
      const target = nextTarget();
      if (target === undefined) return;
      const number = ++lastProbeNumber;
      openProbes.push({ number, target, wasHelped: false });
      send(target, {
        kind: 'ping',
        prober: node,
        probe: number,
        belief: membership.of(target),
      });
    },
    receive(from, message) {
      const { kind, probe, belief } = message;
      membership.receive(belief);
      // Reply to a ping, or ping on behalf of another node. A reply (`alive`) ends this node's own
      // probe, or else is relayed to the prober that this node helps.
      if (kind === 'ping') {
        const { prober } = message;
        send(from, { kind: 'alive', prober, probe, belief: membership.of(node) });
      } else if (kind === 'ping-for-me')
        send(belief.node, { kind: 'ping', prober: from, probe, belief });
      else if (message.prober === node)
        openProbes = openProbes.filter(({ number }) => number !== probe);
      else send(message.prober, message);
    },
  };
}
