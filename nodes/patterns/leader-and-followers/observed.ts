/** The guarantees of elections, as far as the events of a user's system can prove them. */
import { majorityOf, type NodeId } from '../../../src/core/model/ids.ts';
import { isFromStatus, type Observed } from '../../../src/core/model/observed.ts';
import { violated } from '../../../src/core/seams/invariant.ts';
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { firstViolation } from '../observed-judges.ts';
import { followedLeadersStay, oneLeaderPerGeneration } from './invariants.ts';
import { claimFields, type LeaderClaim, LeaderClaims, claimedLeader } from './leader-claims.ts';
import { claimText, unprovedFollowers, unprovedLeaders } from './unproved-claims.ts';

/** A leader may announce itself again, even after a restart: some resume without an election. */
export const observedOneLeader = observedInvariant({
  ...claimOf(oneLeaderPerGeneration),
  needs: {
    fields: claimFields,
    events: [['leader-elected']],
    situation: 'a generation with a leader',
    order: 'none',
  },
  begin(group) {
    const claims = new LeaderClaims();
    const leaders = new Map<number, LeaderClaim>();
    const judge = (claim: LeaderClaim) => {
      if (claim.event !== 'leader-elected') return undefined;
      const first = leaders.getOrInsertComputed(claim.generation, () => claim);
      if (first.node === claim.node || !group.allKeptData(first, claim)) return undefined;
      const summary = `${first.node} and ${claim.node} both led generation ${claim.generation}`;
      return violated(summary, [first, claim]);
    };
    return {
      onEvent(event) {
        claims.add(event);
        return isFromStatus(event) ? undefined : judge(event);
      },
      atEnd() {
        // A doubtful claim cannot accuse, but it confirms a generation that no other node claims.
        const elected = claims.all().filter(({ event }) => event === 'leader-elected');
        for (const [generation, all] of Map.groupBy(elected, (claim) => claim.generation))
          if (leaders.has(generation) || all.every(({ node }) => node === all[0]!.node))
            group.countCase();
        return firstViolation(claims.trusted().filter(isFromStatus), judge);
      },
      caveat: () => unprovedLeaders(claims, group),
    };
  },
});

/** Shows a second leader even if its own announcement was lost. */
export const followersNameOneLeader = observedInvariant({
  name: 'followers-name-one-leader',
  description: 'all nodes that follow a leader in one generation name the same one',
  needs: {
    fields: claimFields,
    events: [['leader-followed']],
    situation: 'a generation for which two nodes name a known node as the leader',
    order: 'none',
  },
  begin(group) {
    const claims = new LeaderClaims();
    const judge = (ofGeneration: readonly LeaderClaim[]) => {
      const follower = ofGeneration.find(({ event }) => event === 'leader-followed');
      const other =
        follower && ofGeneration.find((each) => claimedLeader(each) !== claimedLeader(follower));
      if (!follower || !other || !group.allKeptData(follower, other)) return undefined;
      return violated(
        `in generation ${follower.generation}, ${claimText(follower)}, and ${claimText(other)}`,
        [follower, other].toSorted((a, b) => a.timeNs - b.timeNs),
      );
    };
    return {
      onEvent(event) {
        claims.add(event);
        return undefined;
      },
      atEnd() {
        // An id that dsp could not resolve may be another name of the same node.
        const byGeneration = (some: readonly LeaderClaim[]) =>
          Map.groupBy(
            some.filter((claim) => group.nodes.has(claimedLeader(claim))),
            ({ generation }) => generation,
          ).values();
        for (const all of byGeneration(claims.all())) {
          const isUnanimous = new Set(all.map(claimedLeader)).size === 1;
          if (isUnanimous && all.some(({ node }) => node !== all[0]!.node)) group.countCase();
        }
        return firstViolation(byGeneration(withoutStaleLeaders(claims)), judge);
      },
      caveat: () => unprovedFollowers(claims),
    };
  },
});

/**
 * A follower's status may keep a leader for many generations. So it accuses only if that node has
 * led no other one, as far as the polls can tell.
 */
function withoutStaleLeaders(claims: LeaderClaims): LeaderClaim[] {
  const all = claims.all();
  const named = new Set(all.map(({ generation }) => generation));
  const byLeader = Map.groupBy(all, claimedLeader);
  return claims.trusted().filter((claim) => {
    if (!isFromStatus(claim) || claim.event === 'leader-elected') return true;
    const { generation, leader } = claim;
    const isPreviousKnown = generation === 1 || named.has(generation - 1);
    return isPreviousKnown && byLeader.get(leader)!.every((each) => each.generation === generation);
  });
}

/** Plain Raft lacks this: it takes a pre-vote, and no transfer of leadership. */
export const observedFollowedLeadersStay = observedInvariant({
  ...claimOf(followedLeadersStay),
  needs: {
    fields: {
      'leader-elected': ['generation'],
      'leader-followed': ['generation'],
      'leader-missed': ['generation'],
      'leader-stepped-down': [],
      'generation-entered': ['generation'],
    },
    events: [['leader-followed'], ['leader-missed'], ['generation-entered']],
    situation: 'a node that leaves the generation of its leader',
    order: 'stream',
    complete: true,
    promised: true,
  },
  begin(group) {
    /** By stream, the generation whose leader it has followed, and the last that it gave up. */
    const streams = new Map<string, { followed?: number; givenUp?: number | undefined }>();
    const leftWhileFollowing = new Map<number, Map<NodeId, Observed>>();
    return {
      onEvent(event) {
        const state = streams.getOrInsertComputed(group.streamOf(event), () => ({}));
        const { followed } = state;
        if (event.event === 'leader-stepped-down') state.givenUp = followed;
        else if (event.event === 'leader-missed') state.givenUp = event.generation;
        else if (event.event !== 'generation-entered') state.followed = event.generation;
        else if (followed !== undefined && followed < event.generation) {
          group.countCase();
          delete state.followed;
          if (state.givenUp !== followed)
            leftWhileFollowing
              .getOrInsertComputed(followed, () => new Map())
              .set(event.node, event);
        }
        return undefined;
      },
      atEnd: () =>
        firstViolation(leftWhileFollowing, ([generation, leaving]) => {
          if (leaving.size < majorityOf(group.nodes.size)) return undefined;
          return violated(
            `the leader of generation ${generation} was replaced while ${leaving.size} of ${group.nodes.size} nodes still received its messages: ${[...leaving.keys()].join(' ')}`,
            [...leaving.values()],
          );
        }),
    };
  },
});
