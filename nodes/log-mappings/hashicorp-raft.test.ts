import { expect, test } from 'vitest';
import { hashicorpRaft } from './hashicorp-raft.ts';
import { mappedEvents } from './mapped.fixture.ts';

const servers = '[{Suffrage:Voter ID:two Address:n2:7000}]';
const pairs = [
  `[INFO]  raft: initial configuration: index=1 servers="${servers}"`,
  '[INFO]  raft: entering candidate state: node="Node at n1:7000 [Candidate]" term=5',
  '[DEBUG] raft: vote granted: from=two term=5 tally=2',
  '[INFO]  raft: election won: term=5 tally=2',
  '[INFO]  raft: entering follower state: follower="Node at n1:7000 [Follower]" leader-id=',
];

const formats = {
  sentences: [
    `[INFO] raft: Initial configuration (index=1): ${servers}`,
    '[INFO] raft: Node at n1:7000 [Candidate] entering Candidate state in term 5',
    '[DEBUG] raft: Vote granted from two in term 5. Tally: 2',
    '[INFO] raft: Election won. Tally: 2',
    '[INFO] raft: Node at n1:7000 [Follower] entering Follower state (Leader: "")',
  ],
  pairs,
  'pairs without the term of the win': pairs.with(3, '[INFO]  raft: election won: tally=2'),
  "pairs inside another logger's JSON": pairs.map((msg) => JSON.stringify({ msg: `${msg}\n` })),
  JSON: [
    { '@message': 'initial configuration', index: 1, servers },
    { '@message': 'entering candidate state', node: {}, term: 5 },
    { '@message': 'vote granted', from: 'two', tally: 2, term: 5 },
    { '@message': 'election won', tally: 2, term: 5 },
    { '@message': 'entering follower state', follower: {} },
  ].map((line) => JSON.stringify(line)),
};

test.each(Object.entries(formats))('maps an election from %s', (_, lines) => {
  expect(lines.at(-1)).toMatch(hashicorpRaft.signature);
  expect(mappedEvents(hashicorpRaft, lines)).toEqual([
    'two is n2:7000',
    'generation-entered 4',
    'vote-received 5 two',
    'generation-entered 5',
    'leader-elected 5',
    'leader-stepped-down 5 became a follower',
  ]);
});

test('a pre-vote neither enters the next term nor counts as a vote', () => {
  const lines = [
    pairs[1]!,
    '[DEBUG] raft: pre-voting for self: term=5 id="node one"',
    '[DEBUG] raft: asking for pre-vote: term=5 from=two address=n2:7000',
    '[DEBUG] raft: pre-vote granted: from=two term=5 tally=2',
    pairs[1]!,
  ];
  expect(mappedEvents(hashicorpRaft, lines)).toEqual([
    'generation-entered 4',
    'node one is n1',
    'two is n2:7000',
  ]);
});

test('ignores similar lines of the application', () => {
  const lines = ['read the initial configuration', pairs[0]!, pairs[1]!, 'election won by n2'];
  expect(mappedEvents(hashicorpRaft, lines)).toEqual(['two is n2:7000', 'generation-entered 4']);
});

const follower = 'raft: entering follower state: follower="Node at n1:7000 [Follower]"';

test('a configuration that GetConfiguration has logged too is not a second group', () => {
  expect(mappedEvents(hashicorpRaft, [pairs[0]!, pairs[0]!, follower, ...pairs.slice(1)])).toEqual(
    mappedEvents(hashicorpRaft, pairs),
  );
});

test.each([
  ['other members', [pairs[0]!, pairs[0]!.replace(':7000', ':7001')]],
  ['a start after the first', [pairs[0]!, follower, pairs[0]!]],
  ['two starts at once', [pairs[0]!, pairs[0]!, follower, follower]],
])('a process with two groups yields no event: %s', (_title, starts) => {
  expect(mappedEvents(hashicorpRaft, [...starts, ...pairs.slice(1)])).toEqual([
    'two is n2:7000',
    expect.stringContaining('second member'),
  ]);
});
