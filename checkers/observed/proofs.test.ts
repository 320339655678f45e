/** Each violation stands beside the correct behaviour that looks most like it. */
import { describe, expect, test } from 'vitest';
import { event } from '../../nodes/patterns/trace.fixture.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { TrueTimeNs } from '../../src/core/time.ts';
import { judge, polled, start, type Step, via } from './observed.fixture.ts';

const leads = (node: string, generation: number) => event(node, 'leader-elected', { generation });
const enters = (node: string, generation: number) =>
  event(node, 'generation-entered', { generation });
const follows = (node: string, leader: string, generation: number) =>
  event(node, 'leader-followed', { generation, leader: leader as NodeId });
const votes = (node: string, to: string) =>
  event(node, 'vote-granted', { generation: 5, to: to as NodeId });
const counts = (node: string, from: string) =>
  event(node, 'vote-received', { generation: 5, from: from as NodeId });
const commits = (node: string, mark: number, generation = 4) =>
  event(node, 'high-water-mark-moved', { mark, generation });
const wins = (node: string, generation: number, lastIndex: number, lastGeneration: number) => [
  event(node, 'election-started', { generation, lastIndex, lastGeneration }),
  leads(node, generation),
];
const applies = (node: string, digest = 'a') =>
  event(node, 'entry-applied', { index: 7, generation: 4, digest });
const cuts = (node: string, index: number) => event(node, 'suffix-cut', { index });
const uses = (node: string, change: number, partition = 'p') =>
  event(node, 'key-used', { key: 'k', place: 'p', partition, change });
const accepts = (node: string, ballot: number, value: string) =>
  event(node, 'value-accepted', { slot: 1, ballot, value });
const splits = (node: string, range: string, at: string) =>
  event(node, 'range-split', { range, at, keys: 1 });
const ticks = (time: number, received: number) => [
  event('n1', 'time-given', { time, received }),
  event('n1', 'dated-time-given', { time, date: 10 }),
];
const lease = { lease: 'l', token: 1 };
const revokes = event('n1', 'lease-revoked', lease);
const renews = event('n1', 'lease-renewed', { ...lease, renewal: 1, durationMs: 9 });
const moves = [
  event('n2', 'lease-consulted', lease),
  event('n2', 'reassigned', { partition: 'p', as: 'owner' }),
];
const neverMerges = event('n1', 'invariant-promised', { name: 'ranges-do-not-overlap' });
const commitsAlone = (voters: number) => [
  event('n1', 'voters-counted', { voters }),
  enters('n2', 3),
  enters('n3', 3),
  enters('n1', 4),
  event('n1', 'entry-appended', { index: 7, generation: 4 }),
  applies('n1'),
  enters('n2', 5),
];

type Cases = Readonly<Record<string, readonly Step[]>>;

const cases: Readonly<Record<string, { reports: Cases; accepts: Cases }>> = {
  'one-leader-per-generation': {
    reports: {
      'two lines': [leads('n1', 4), leads('n2', 4)],
      'two statuses': polled(
        follows('n2', 'n3', 3),
        leads('n1', 4),
        leads('n2', 4),
        follows('n2', 'n1', 4),
      ),
    },
    accepts: {
      'a leader that resumes': [leads('n1', 4), start('n1'), leads('n1', 4)],
      'a voter with an emptied disk': [leads('n1', 4), start('n3', 1), leads('n2', 4)],
      'a status whose generation lags': polled(leads('n1', 4), leads('n2', 4), leads('n2', 5)),
      'a status whose leader lags': polled(leads('n1', 4), leads('n1', 5), leads('n2', 5)),
      'a status that the log contradicts': [
        leads('n1', 4),
        leads('n2', 5),
        ...polled(leads('n2', 4)),
      ],
    },
  },
  'followers-name-one-leader': {
    reports: { 'a second leader without a line': [leads('n1', 4), follows('n3', 'n2', 4)] },
    accepts: {
      'a status with an earlier leader': polled(
        leads('n2', 3),
        leads('n1', 4),
        follows('n3', 'n2', 4),
      ),
    },
  },
  'generation-never-goes-back': {
    reports: {
      'a running node': [enters('n1', 5), enters('n1', 4)],
      'a former leader': [leads('n1', 5), start('n1'), enters('n1', 4)],
      'a voter whose vote arrived': [counts('n2', 'n1'), start('n1'), enters('n1', 4)],
      'a cluster that starts over': [
        ...polled(leads('n1', 5)),
        start('n1'),
        start('n2'),
        ...polled(leads('n2', 1), follows('n1', 'n2', 1)),
      ],
    },
    accepts: {
      'a generation that was only logged': [
        enters('n1', 5),
        votes('n1', 'n2'),
        start('n1'),
        enters('n1', 4),
      ],
      'an emptied disk': [leads('n1', 5), start('n1', 1), enters('n1', 1)],
      'a log before the state is loaded': [
        leads('n1', 5),
        start('n1'),
        ...via({ source: 'log' }, enters('n1', 0)),
      ],
      'a status that overtakes a line': [...polled(enters('n1', 5)), enters('n1', 4)],
      'a late announcement': [enters('n1', 5), leads('n1', 4)],
    },
  },
  'one-vote-per-generation': {
    reports: {
      'a running node': [votes('n3', 'n1'), votes('n3', 'n2')],
      'a second vote after the first arrived': [counts('n1', 'n3'), start('n3'), votes('n3', 'n2')],
      'two votes that arrived': [start('n3'), counts('n1', 'n3'), counts('n2', 'n3')],
      'a former leader': [leads('n3', 5), start('n3'), votes('n3', 'n2')],
    },
    accepts: {
      'a vote that was never sent': [
        votes('n3', 'n1'),
        start('n3'),
        votes('n3', 'n2'),
        counts('n2', 'n3'),
      ],
      'an emptied disk': [
        counts('n1', 'n3'),
        start('n3', 1),
        votes('n3', 'n2'),
        counts('n2', 'n3'),
      ],
      'a candidate that gives up': [votes('n3', 'n3'), votes('n3', 'n2')],
    },
  },
  'leaders-hold-committed-entries': {
    reports: {
      'a shorter log': [...wins('n1', 4, 3, 2), commits('n1', 7), ...wins('n2', 5, 6, 4)],
      'a longer, older log': [...wins('n1', 4, 3, 2), commits('n1', 7), ...wins('n2', 5, 9, 3)],
    },
    accepts: {
      'a late line of an older leader': [
        ...wins('n1', 4, 3, 2),
        commits('n1', 7),
        ...wins('n2', 3, 3, 2),
      ],
      'the last status of a deposed leader': [
        ...polled(leads('n1', 4), commits('n1', 6), commits('n1', 7)),
        ...wins('n2', 5, 6, 4),
      ],
    },
  },
  'high-water-mark-never-goes-back': {
    reports: {
      'two statuses': polled(commits('n1', 7), commits('n1', 6)),
      'an entry above a later mark': [commits('n1', 5), applies('n1'), commits('n1', 6)],
    },
    accepts: {
      'a restart': [commits('n1', 7), start('n1'), commits('n1', 6)],
      'a missing move': [commits('n1', 5), applies('n1')],
      'overlapping requests': via(
        { sinceNs: 0 as TrueTimeNs },
        ...polled(commits('n1', 7), commits('n1', 6)),
      ),
    },
  },
  'committed-entries-stay': {
    reports: { 'a cut at the mark': [commits('n1', 7), cuts('n1', 7)] },
    accepts: {
      'a cut above the mark': [commits('n1', 7), cuts('n1', 8)],
      'a late line': [...polled(commits('n1', 7)), cuts('n1', 7)],
    },
  },
  'applied-entries-are-on-a-majority': {
    reports: { 'an entry that two nodes went past': [...commitsAlone(3), enters('n3', 5)] },
    accepts: {
      'a line that a kill may have swallowed': [...commitsAlone(3), start('n3'), enters('n3', 5)],
      'a sole voter': [...commitsAlone(1), enters('n3', 5)],
    },
  },
  'one-partition-owner': {
    reports: {
      'two owners in one state': [uses('n1', 2), uses('n2', 2)],
      'an old owner after its restart': [uses('n1', 2), start('n2'), uses('n2', 1)],
    },
    accepts: { "an old owner's late line": [uses('n1', 2), uses('n2', 1)] },
  },
  'one-owner-for-a-key': {
    reports: {
      'the owner from before a split': [
        neverMerges,
        uses('n1', 1, 'f'),
        start('n2'),
        uses('n2', 1, 'a'),
      ],
    },
    accepts: { 'the owner after a merge': [uses('n1', 1, 'f'), start('n2'), uses('n2', 1, 'a')] },
  },
  'ranges-do-not-overlap': {
    reports: { 'splits that cross': [neverMerges, splits('n1', 'a', 'm'), splits('n2', 'f', 'p')] },
    accepts: {
      'a late line of an earlier split': [
        neverMerges,
        splits('n1', 'a', 'f'),
        splits('n2', 'a', 'm'),
      ],
    },
  },
  'chosen-values-stay': {
    reports: {
      'another value': [accepts('n1', 1, 'a'), accepts('n2', 1, 'a'), accepts('n3', 2, 'b')],
    },
    accepts: {
      'an acceptance that was only logged': [
        accepts('n1', 1, 'a'),
        accepts('n2', 1, 'a'),
        start('n2'),
        accepts('n3', 2, 'b'),
      ],
    },
  },
  'movers-have-leases': {
    reports: { 'a check after the revocation': [revokes, start('n2'), ...moves] },
    accepts: { 'a late line': [revokes, ...moves] },
  },
  'revoked-leases-stay-revoked': {
    reports: { 'a renewal': [revokes, renews] },
    accepts: { 'a replayed log': [revokes, start('n1'), renews] },
  },
  'times-come-from-dates': {
    reports: { 'a jump': [...ticks(10, 0), ...ticks(50, 0)] },
    accepts: { 'a jump after a message': [...ticks(10, 0), ...ticks(50, 49)] },
  },
};

describe.each(Object.entries(cases))('%s', (name, own) => {
  test.each(Object.entries(own.reports))('reports %s', (_, steps) => {
    expect(judge(name, steps).kind).toBe('violated');
  });

  test.each(Object.entries(own.accepts))('accepts %s', (_, steps) => {
    expect(judge(name, steps).kind).not.toBe('violated');
  });
});

test.each(['damage', 'opaque', 'leaving'] as const)(
  'a fault of kind %s excuses a lost generation',
  (fault) => {
    const steps = [leads('n1', 5), start('n1'), enters('n1', 4)];
    expect(judge('generation-never-goes-back', steps, { fault }).kind).toBe('vacuous');
  },
);

describe('groups', () => {
  const name = 'one-leader-per-generation';
  const inGroups = (a: string, b: string) => [
    ...via({ group: a }, leads('n1', 4)),
    ...via({ group: b }, leads('n2', 4)),
  ];

  test('only the events of one shard are compared', () => {
    expect(judge(name, inGroups('/1', '/2'))).toMatchObject({ kind: 'held', judged: 2 });
    expect(judge(name, inGroups('/1', '/1')).summary).toBe(
      'in group 1, n1 and n2 both led generation 4',
    );
  });

  test('a role is judged only by its own patterns', () => {
    const patterns = { db: ['lease'], '': ['quorum'] };
    expect(judge(name, inGroups('db', 'db'), { patterns }).kind).toBe('vacuous');
    expect(judge(name, inGroups('core', 'core'), { patterns }).kind).toBe('violated');
  });

  test('a role without a case is named', () => {
    const patterns = { db: ['quorum'], core: ['quorum'] };
    expect(judge(name, inGroups('db/1', 'db/2'), { patterns })).toMatchObject({
      idleRoles: ['core'],
    });
  });
});

describe('an invariant without data names', () => {
  const name = 'applied-entries-are-on-a-majority';
  const last = enters('n3', 5);
  const steps = [...commitsAlone(3), last];

  test.each([
    ['the event voters-counted', judge(name, steps.slice(1))],
    ['entry-applied as a JSON line', judge(name, via({ source: 'log' }, ...steps))],
    ['on one stream', judge(name, [...steps, ...via({ stream: 'stderr' }, last)])],
    ['without malformed events', judge(name, [...steps, event('n2', 'line-skipped', {})])],
    [
      'print {"dsp":"invariant-promised","name":"followed-leaders-stay"}',
      judge('followed-leaders-stay', steps),
    ],
    ['an index that is applied again', judge('committed-entries-agree', steps)],
  ])('"%s"', (lack, { kind, summary }) => {
    expect(kind).toBe('vacuous');
    expect(summary).toContain(lack);
  });
});
