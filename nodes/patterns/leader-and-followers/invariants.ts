/** The guarantees of elections. */
import { majorityOf, type NodeId } from '../../../src/core/model/ids.ts';
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

export const oneLeaderPerGeneration = eventInvariant<'leader-elected'>({
  name: 'one-leader-per-generation',
  description: 'no generation has two leaders',
  reads: ['leader-elected'],
  provedByItsEvents: true,
  begin() {
    const elected = new Map<number, Traced<'leader-elected'>>();
    return {
      onEvent(event) {
        const earlier = elected.get(event.generation);
        if (earlier !== undefined && earlier.node !== event.node)
          return violated(
            `${earlier.node} and ${event.node} both led generation ${event.generation}`,
            [earlier, event],
          );
        elected.set(event.generation, event);
      },
      atEnd: () =>
        elected.size === 0
          ? vacuous('no leader was elected')
          : held(`${elected.size} generations, each with one leader`),
    };
  },
});

const followingEvents = [
  'started',
  'leader-elected',
  'leader-stepped-down',
  'leader-followed',
  'leader-missed',
  'generation-entered',
] as const;
type FollowingEvent = (typeof followingEvents)[number];

/**
 * A member that receives no messages of the leader may replace it only if a majority does not
 * receive them either. Without that rule one broken link is enough to depose leader after leader:
 *   A leads and is followed by B; only the link between A and C is broken;
 *   C enters a new generation and asks B for its vote; B enters it too, and A steps down.
 *
 * The rule is broken when a member enters a newer generation without having missed the leader of
 * its own. A leader follows itself. Every node that traces `started` counts as a member.
 */
export const followedLeadersStay = eventInvariant<FollowingEvent>({
  name: 'followed-leaders-stay',
  description: 'no leader is replaced while a majority still receives its messages',
  reads: followingEvents,
  begin() {
    const members = new Set<NodeId>();
    /** By node, the generation whose leader it follows now. */
    const following = new Map<NodeId, number>();
    /** By node, the last generation in which it missed the leader for an election timeout. */
    const missed = new Map<NodeId, number>();
    /** By generation: the members that left it while they still followed its leader. */
    const leftWhileFollowing = new Map<number, Traced<'generation-entered'>[]>();
    return {
      onEvent(event) {
        const { node } = event;
        switch (event.event) {
          case 'started':
            members.add(node);
            following.delete(node);
            break;
          case 'leader-elected':
          case 'leader-followed':
            if (missed.get(node) !== event.generation) following.set(node, event.generation);
            break;
          case 'leader-missed':
            missed.set(node, event.generation);
            following.delete(node);
            break;
          case 'leader-stepped-down':
            following.delete(node);
            break;
          case 'generation-entered': {
            const leftGeneration = following.get(node);
            if (leftGeneration === undefined || leftGeneration >= event.generation) break;
            following.delete(node);
            const leaving = [...(leftWhileFollowing.get(leftGeneration) ?? []), event];
            leftWhileFollowing.set(leftGeneration, leaving);
            if (leaving.length >= majorityOf(members.size))
              return violated(
                `the leader of generation ${leftGeneration} was replaced while ${leaving.length} of ${members.size} nodes still received its messages: ${leaving.map((each) => each.node).join(' ')}`,
                leaving,
              );
          }
        }
      },
      atEnd: () =>
        following.size === 0 && leftWhileFollowing.size === 0 && missed.size === 0
          ? vacuous('no node followed a leader')
          : held('every leader that was replaced had been missed by a majority, or had failed'),
    };
  },
});
