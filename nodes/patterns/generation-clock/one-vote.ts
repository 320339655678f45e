/**
 * The invariant that a node votes for one candidate in a generation.
 *
 * Two logged votes do not prove a double vote, because this is correct:
 *   n3 logs its vote for n1, is killed before it stores or sends it, restarts, and votes for n2.
 * The first vote binds the node if it kept running, or if the vote was counted: the candidate
 * received it, or the node itself won. It also does if the user has declared when it is logged.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import {
  isBinding,
  isFromStatus,
  type Observed,
  precedes,
} from '../../../src/core/model/observed.ts';
import { violated } from '../../../src/core/seams/invariant.ts';
import {
  type ObservedGroup,
  observedInvariant,
} from '../../../src/core/seams/observed-invariant.ts';

type VoteEvent = Observed<'vote-granted' | 'vote-received' | 'leader-elected'>;

interface Vote {
  readonly voter: NodeId;
  readonly candidate: NodeId;
  readonly isCounted: boolean;
  readonly event: VoteEvent;
}

export const oneVotePerGeneration = observedInvariant({
  name: 'one-vote-per-generation',
  description: 'no node votes for two candidates in one generation, not even over a restart',
  needs: {
    fields: {
      'vote-granted': ['generation', 'to'],
      'vote-received': ['generation', 'from'],
      'leader-elected': ['generation'],
    },
    events: [['vote-granted', 'vote-received']],
    situation: 'a vote of one known node for another',
    order: 'stream',
    overRestarts: true,
    binding: ['vote-granted'],
  },
  begin(group) {
    /** By voter and generation. */
    const ballots = new Map<string, Vote[]>();
    return {
      onEvent(event) {
        if (isFromStatus(event)) return undefined;
        const vote = voteOf(event);
        const { voter, candidate } = vote;
        // An id that dsp could not resolve may be another name of the same node.
        if (!group.nodes.has(voter) || !group.nodes.has(candidate)) return undefined;
        const votes = ballots.getOrInsertComputed(`${voter} ${event.generation}`, () => []);
        if (votes.some((other) => isRepetition(other, vote))) return undefined;
        if (voter !== candidate && votes.every((other) => other.candidate === voter))
          group.countCase();
        const other = votes.find(
          (each) =>
            each.candidate !== candidate &&
            (forbids(group, each, vote) || forbids(group, vote, each)),
        );
        votes.push(vote);
        if (other === undefined) return undefined;
        return violated(
          `${voter} voted for both ${other.candidate} and ${candidate} in generation ${event.generation}`,
          [other.event, event],
        );
      },
    };
  },
});

function voteOf(event: VoteEvent): Vote {
  const { node } = event;
  switch (event.event) {
    case 'vote-granted':
      return { voter: node, candidate: event.to, isCounted: false, event };
    case 'vote-received':
      return { voter: event.from, candidate: node, isCounted: event.from !== node, event };
    case 'leader-elected':
      return { voter: node, candidate: node, isCounted: true, event };
  }
}

const isRepetition = (a: Vote, b: Vote): boolean =>
  a.candidate === b.candidate &&
  a.event.event === b.event.event &&
  a.event.seen.start === b.event.seen.start;

/** Whether `first` bound the voter when it cast `second`. */
function forbids(group: ObservedGroup, first: Vote, second: Vote): boolean {
  const pair = [first.event, second.event] as const;
  if (first.isCounted && second.isCounted) return group.allKeptData(...pair);
  if (!precedes(...pair)) return false;
  if (first.isCounted) return group.nodeKeptData(...pair);
  // A candidate that gives up may take back its vote for itself, which no other node relies on.
  if (first.candidate === first.voter) return false;
  if (isBinding(first.event)) return group.nodeKeptData(...pair);
  const keptRunning = group.streamOf(first.event) === group.streamOf(second.event);
  return keptRunning && !group.writeMayHaveFailed(...pair);
}
