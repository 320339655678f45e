/**
 * Finds clues about elections and leaders. A clue is a sentence that explains a finding from the
 * nodes' traces.
 */
import { durationText, offsetText } from '../../../src/core/text/duration.ts';
import {
  aboutRestart,
  clue,
  clueFinder,
  lastAt,
  nodesOf,
  only,
} from '../../../src/core/seams/clue.ts';
import type { Traced } from '../../../src/core/model/trace.ts';
import { logChanges, TracedLogs } from '../write-ahead-log/traced-logs.ts';

/** Reports a node that voted for two candidates in one generation. */
const secondVote = clueFinder({
  name: 'second-vote',
  acceptsObserved: true,
  reads: ['vote-granted'],
  *find(events) {
    const votes = new Map<string, Traced<'vote-granted'>>();
    for (const vote of events) {
      const { node, generation, to } = vote;
      const first = votes.get(`${node} ${generation}`);
      votes.set(`${node} ${generation}`, vote);
      if (first === undefined || first.to === to) continue;
      if (first.seen && vote.seen) {
        // A node may log a vote, and be killed before it saves or sends it.
        const restart = first.seen.start === vote.seen.start ? '' : ', and restarted in between';
        yield aboutRestart(
          clue(
            `${node} logged votes for both ${first.to} and ${to} in generation ${generation}${restart}`,
            [first, `logged a vote for ${first.to}`],
            [vote, `logged a vote for ${to}`],
          ),
          first.seen.start !== vote.seen.start,
        );
      } else
        yield clue(
          `${node} voted twice in generation ${generation}: for ${first.to}, and ${durationText(vote.timeNs - first.timeNs)} later for ${to}`,
          [first, `voted for ${first.to}`],
          [vote, `voted for ${to}`],
        );
    }
  },
});

/** Reports a leader that was elected without the votes of a majority. */
const minorityElection = clueFinder({
  name: 'minority-election',
  reads: ['generation-entered', 'vote-granted', 'leader-elected'],
  *find(events) {
    // Count the nodes that take part in elections. In some systems these are only a few of the
    // cluster's nodes.
    const members = new Set(events.map(({ node }) => node)).size;
    const votesFor = Map.groupBy(only(events, 'vote-granted'), ({ to }) => to);
    for (const elected of only(events, 'leader-elected')) {
      const { node, generation, timeNs } = elected;
      const votesSoFar = (votesFor.get(node) ?? []).filter((vote) => vote.timeNs <= timeNs);
      const votes = votesSoFar.filter((vote) => vote.generation === generation);
      const count = new Set(votes.map((vote) => vote.node)).size;
      if (count === 0 || 2 * count > members) continue;
      // Votes of the previous generation, which the candidate may have counted by mistake.
      const older = votesSoFar.filter(
        (vote) => vote.generation === generation - 1 && vote.node !== node,
      );
      const earlier =
        older.length === 0
          ? ''
          : `; ${nodesOf(older)} had voted for it in generation ${generation - 1}`;
      yield clue(
        `${node} became the leader of generation ${generation} with the votes of only ${count} of ${members} nodes (${nodesOf(votes)})${earlier}`,
        [elected, `elected by ${nodesOf(votes)}`],
      );
    }
  },
});

/**
 * Reports a vote for a winner whose log was behind the voter's. `TracedLogs` reconstructs the
 * nodes' logs from the events in `logChanges`.
 */
const voteForOlderLog = clueFinder({
  name: 'vote-for-older-log',
  reads: [...logChanges, 'vote-granted', 'leader-elected'],
  *find(events) {
    const logs = new TracedLogs();
    const won = new Set(
      only(events, 'leader-elected').map(({ node, generation }) => `${node} ${generation}`),
    );
    for (const event of events) {
      logs.note(event);
      if (event.event !== 'vote-granted' || !won.has(`${event.to} ${event.generation}`)) continue;
      const voterEnd = logs.endOf(event.node);
      const candidateEnd = logs.endOf(event.to);
      if (voterEnd.generation === undefined || candidateEnd.generation === undefined) continue;
      // The generation of the last entry decides, and then its index.
      const voterLead =
        voterEnd.generation - candidateEnd.generation || voterEnd.index - candidateEnd.index;
      if (voterLead > 0)
        yield clue(
          `${event.node} voted for ${event.to}, which won generation ${event.generation} with a log behind the voter's: it ended at entry ${candidateEnd.index} of generation ${candidateEnd.generation}, the voter's at entry ${voterEnd.index} of generation ${voterEnd.generation}`,
          [event, `voted for ${event.to}, whose log was behind`],
        );
    }
  },
});

/** Reports a node that followed the leader of an older generation than its own. */
const outdatedLeaderFollowed = clueFinder({
  name: 'outdated-leader-followed',
  reads: ['leader-elected', 'leader-followed', 'generation-entered'],
  *find(events) {
    // Skip runs of Paxos, which traces no `generation-entered`. Its members follow a proposer
    // before that has won, which would look like this mistake.
    if (only(events, 'generation-entered').length === 0) return;
    /** By node, the last generation that it led. */
    const led = new Map<string, number>();
    for (const event of events) {
      if (event.event === 'leader-elected') led.set(event.node, event.generation);
      if (event.event !== 'leader-followed') continue;
      const { node, leader, generation } = event;
      if ((led.get(leader) ?? generation) < generation)
        yield clue(
          `${node} was in generation ${generation}, and still accepted a message of ${leader}, the leader of generation ${led.get(leader)}`,
          [event, `followed ${leader}, a leader of an older generation`],
        );
    }
  },
});

/** For a stall: reports a leader that was elected before it and stayed in office throughout. */
const lastingLeader = clueFinder({
  name: 'lasting-leader',
  reads: ['leader-elected', 'leader-stepped-down', 'started'],
  *find(events, { type, fromNs, toNs }) {
    if (type !== 'stall') return;
    const elected = only(events, 'leader-elected').findLast(({ timeNs }) => timeNs <= toNs);
    if (
      elected &&
      elected.timeNs < fromNs &&
      lastAt(events, { node: elected.node, timeNs: toNs }) === elected
    )
      yield clue(
        `${elected.node} did not step down as the leader in all that time, and no other node was elected`,
      );
  },
});

/** When a working leader was replaced: reports the node that began the newer generation. */
const disruptingCandidate = clueFinder({
  name: 'disrupting-candidate',
  reads: ['generation-entered'],
  *find(events, { type, evidence }) {
    const [left] = only(evidence, 'generation-entered');
    if (type !== 'followed-leaders-stay' || left === undefined) return;
    const first = events.find(({ generation }) => generation === left.generation)!;
    yield clue(
      `${first.node} had raised its generation to ${left.generation} unprompted ${offsetText(first.timeNs, left.timeNs)}, and the others adopted it`,
      [first, `began generation ${left.generation}`],
    );
  },
});

export const leaderAndFollowersClues = [
  secondVote,
  minorityElection,
  voteForOlderLog,
  outdatedLeaderFollowed,
  lastingLeader,
  disruptingCandidate,
];
