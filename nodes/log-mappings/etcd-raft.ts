/**
 * The log of etcd's Raft library, 3.4 to 3.6 (`raft.go`, `node.go`). The library formats each
 * message itself, so it reads the same through every logger, as text or inside JSON.
 *
 * It logs before the application syncs or sends anything. Only a line about a received message
 * proves that its sender had its term and vote on disk. Some lines with a term are left out:
 * - "became follower at term" is also the first line of a second group, before its "newRaft";
 * - the first "newRaft" of a process with several groups may be any of them;
 * - "is starting a new election at term" may go back after a crash of a single voter, which up to
 *   3.5 leads before its term is on disk.
 */
import type { LogMapping, MappingOutput } from '../../src/core/seams/events.ts';
import { LoggedLeadership, type LineRule, ruleReader, severalGroupsError } from './line-rules.ts';

export const etcdRaft: LogMapping = {
  description: "etcd's Raft library",
  patterns: ['leader-and-followers', 'generation-clock'],
  signature: /\bnewRaft [\da-f]+ \[peers: /,
  begin: (output) =>
    ruleReader(/term:? \d/, [
      startRule(output),
      ...termRules(output),
      ...voteRules(output),
      ...leaderRules(output),
    ]),
};

function startRule(output: MappingOutput): LineRule {
  let hasStarted = false;
  return [
    /\bnewRaft ([\da-f]+) \[peers: /,
    ([id]) => {
      if (hasStarted) throw severalGroupsError();
      output.identify(id!);
      hasStarted = true;
    },
  ];
}

function termRules(output: MappingOutput): LineRule[] {
  let current: string | undefined;
  const enter = (terms: readonly string[]): void => {
    for (const generation of terms) {
      if (generation !== current) output.emit('generation-entered', { generation });
      current = generation;
    }
  };
  return [
    [/ became candidate at term (\d+)/, enter],
    // The request is for the next term, but the line has the node's own.
    [/\] sent MsgPreVote request to [\da-f]+ at term (\d+)/, enter],
    [/\[term: (\d+)\] received a \w+ message with higher term from \w+ \[term: (\d+)\]/, enter],
  ];
}

function voteRules(output: MappingOutput): LineRule[] {
  let candidacy: string | undefined;
  return [
    [
      /\[logterm: (\d+), index: (\d+)\] sent MsgVote request to [\da-f]+ at term (\d+)/,
      ([lastGeneration, lastIndex, generation]) => {
        // There is one line for each peer.
        if (generation === candidacy) return;
        candidacy = generation;
        output.emit('election-started', {
          generation: generation!,
          lastIndex: lastIndex!,
          lastGeneration: lastGeneration!,
        });
      },
    ],
    [
      /\] cast MsgVote for ([\da-f]+) \[logterm: \d+, index: \d+\] at term (\d+)/,
      ([to, generation]) => output.emit('vote-granted', { generation: generation!, to: to! }),
    ],
    [
      /\b([\da-f]{1,16}) received MsgVoteResp from ([\da-f]+) at term (\d+)/,
      ([id, from, generation]) => {
        // Up to 3.5 a candidate counts its own vote before that is on disk.
        if (from === id) output.emit('vote-granted', { generation: generation!, to: output.node });
        else output.emit('vote-received', { generation: generation!, from: from! });
      },
    ],
  ];
}

function leaderRules(output: MappingOutput): LineRule[] {
  const leadership = new LoggedLeadership(output);
  return [
    [/ became leader at term (\d+)/, ([term]) => leadership.begin(Number(term))],
    [/ became follower at term \d/, () => leadership.end('became a follower')],
    [
      /raft\.node: (\w+) (?:elected leader|changed leader from \w+ to) (\w+) at term (\d+)/,
      ([id, leader, generation]) => {
        if (leader !== id)
          output.emit('leader-followed', { generation: generation!, leader: leader! });
      },
    ],
    [
      /\[commit: \d+\] restored snapshot \[index: (\d+), term: (\d+)\]/,
      ([index, generation]) =>
        output.emit('snapshot-installed', { index: index!, generation: generation! }),
    ],
  ];
}
