import { expect, test } from 'vitest';
import { etcdRaft } from './etcd-raft.ts';
import { mappedEvents } from './mapped.fixture.ts';

const startAt = (term: number): string[] => [
  `a1 became follower at term ${term}`,
  `newRaft a1 [peers: [a1,b2,c3], term: ${term}, commit: 8, applied: 0, lastindex: 9, lastterm: 2]`,
];

test.each([
  ['the default logger', (text: string) => `raft2030/01/02 03:04:05 INFO: ${text}`],
  ['zap as text', (text: string) => `2030-01-02T03:04:05Z\tinfo\traft\tzap_raft.go:77\t${text}`],
  ['zap as JSON', (msg: string) => JSON.stringify({ level: 'info', logger: 'raft', msg })],
])('maps a won and a lost leadership from %s', (_, format) => {
  const lines = [
    ...startAt(3),
    'a1 became candidate at term 4',
    'a1 received MsgVoteResp from a1 at term 4',
    'a1 [logterm: 2, index: 9] sent MsgVote request to b2 at term 4',
    'a1 [logterm: 2, index: 9] sent MsgVote request to c3 at term 4',
    'a1 received MsgVoteResp from b2 at term 4',
    'a1 became leader at term 4',
    'raft.node: a1 elected leader a1 at term 4',
    'a1 [term: 4] received a MsgVote message with higher term from c3 [term: 6]',
    'a1 became follower at term 6',
    'a1 [logterm: 4, index: 10, vote: 0] cast MsgVote for c3 [logterm: 5, index: 40] at term 6',
    'raft.node: a1 changed leader from a1 to c3 at term 6',
    'a1 [commit: 30, lastindex: 30, lastterm: 5] restored snapshot [index: 30, term: 5]',
    'a1 [commit: 30] restored snapshot [index: 30, term: 5]',
  ].map(format);
  expect(lines[1]).toMatch(etcdRaft.signature);
  expect(mappedEvents(etcdRaft, lines)).toEqual([
    'a1 is n1',
    'generation-entered 4',
    'vote-granted 4 n1',
    'election-started 4 9 2',
    'vote-received 4 b2',
    'leader-elected 4',
    'generation-entered 6',
    'leader-stepped-down 4 became a follower',
    'vote-granted 6 c3',
    'leader-followed 6 c3',
    'snapshot-installed 30 5',
  ]);
});

test('pre-votes and rejections are not votes', () => {
  const lines = [
    'a1 became pre-candidate at term 3',
    'a1 [logterm: 2, index: 9] sent MsgPreVote request to b2 at term 3',
    'a1 received MsgPreVoteResp from b2 at term 3',
    'a1 [logterm: 2, index: 9, vote: b2] cast MsgPreVote for c3 [logterm: 2, index: 9] at term 3',
    'a1 [logterm: 2, index: 9, vote: b2] rejected MsgVote from c3 [logterm: 2, index: 9] at term 3',
    'a1 received MsgVoteResp rejection from b2 at term 3',
  ];
  expect(mappedEvents(etcdRaft, lines)).toEqual(['generation-entered 3']);
});

test('a process with two groups yields no event, and the reason once', () => {
  const lines = [...startAt(7), ...startAt(2), ...startAt(3), 'a1 became leader at term 3'];
  expect(mappedEvents(etcdRaft, lines)).toEqual([
    'a1 is n1',
    expect.stringContaining('second member'),
  ]);
});
