/** Conflicts that prove no violation must not read as held. */
import { describe, expect, test } from 'vitest';
import { event } from '../../nodes/patterns/trace.fixture.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { historyOf } from '../check-history.ts';
import { discontinuitiesIn } from './discontinuities.ts';
import { judge, polled, start } from './observed.fixture.ts';

const leads = (node: string, generation: number) => event(node, 'leader-elected', { generation });
const enters = (node: string, generation: number) =>
  event(node, 'generation-entered', { generation });
const digests = (node: string) =>
  event(node, 'state-digested', { index: 7, digest: 'a', scope: '' });

function outcomeOf(...input: Parameters<typeof judge>): string {
  const result = judge(...input);
  const caveat = result.kind === 'violated' ? undefined : result.caveats?.[0];
  return caveat ? `${caveat.isUndecided ? 'undecided' : 'note'}: ${caveat.summary}` : result.kind;
}

const oneLeader = 'one-leader-per-generation';

describe('two logged leaders', () => {
  const both = [leads('n1', 4), leads('n2', 4)];

  test('are undecided after a custom fault, and a note if it declares a loss', () => {
    expect(outcomeOf(oneLeader, both, { fault: 'opaque' })).toMatch(
      /^undecided: n1 and n2.*fault compact.*keepsState/,
    );
    expect(outcomeOf(oneLeader, both, { fault: 'reset' })).toMatch(/^note: .*fault compact/);
    expect(outcomeOf(oneLeader, both.slice(1), { fault: 'opaque' })).toBe('held');
  });

  test('are a note if a disk was emptied between them', () => {
    expect(outcomeOf(oneLeader, both.toSpliced(1, 0, start('n3', 1)))).toMatch(
      /^note: .*disk of n3/,
    );
  });

  test('are undecided long after an emptied disk, even behind an excused conflict', () => {
    const steps = [leads('n1', 2), start('n3', 1), leads('n2', 2), ...both];
    expect(outcomeOf(oneLeader, steps)).toMatch(/^undecided: .*generation 4.*buffered.*disk of n3/);
  });

  test('are a violation if statuses show that both came after the loss', () => {
    const steps = [start('n3', 1), ...polled(enters('n1', 3), enters('n2', 3)), ...both];
    expect(outcomeOf(oneLeader, steps)).toBe('violated');
  });

  test.each([
    ['n3', /^violated/],
    ['n2', /^undecided: .*membership.disk/],
  ])('while %s is removed match %s', (member, expected) => {
    expect(outcomeOf(oneLeader, both, { fault: 'leaving', details: { member } })).toMatch(expected);
  });
});

test('an election is only partly judged if the commits before it are known from statuses', () => {
  const name = 'leaders-hold-committed-entries';
  const commits = (mark: number) => event('n1', 'high-water-mark-moved', { mark, generation: 4 });
  const term = [leads('n1', 4), commits(6), commits(7)];
  const election = (lastIndex: number) => [
    event('n2', 'election-started', { generation: 5, lastIndex, lastGeneration: 4 }),
    leads('n2', 5),
  ];
  expect(outcomeOf(name, [...polled(...term), ...election(6)])).toMatch(/^note: .*last commits/);
  expect(outcomeOf(name, [...polled(...term), ...election(5)])).toBe('violated');
  expect(outcomeOf(name, [...polled(...term), ...term, ...election(7)])).toBe('held');
});

test('a generation that goes back during a custom fault is undecided', () => {
  const steps = [enters('n1', 5), enters('n1', 4)];
  expect(outcomeOf('generation-never-goes-back', steps, { fault: 'opaque' })).toMatch(/^undecided/);
});

test.each([
  ['compact', {}, [{ kind: 'opaque' }]],
  ['compact', { keepsState: true }, []],
  ['restore', { keepsState: false }, [{ kind: 'reset' }]],
  ['member-change', { after: { n2: 'removed' } }, [{ kind: 'leaving', member: 'n2' }]],
])('the fault %s with %j gives %j', (family, evidence, expected) => {
  const fault = { process: `nemesis:${family}`, f: 'start' } as const;
  const history = historyOf([
    { ...fault, type: 'invoke', value: {} },
    { ...fault, type: 'ok', value: { evidence: { custom: true, ...evidence } } },
  ]);
  expect(discontinuitiesIn(history)).toMatchObject(expected);
});

describe('a second leader in a status', () => {
  const unlogged = [leads('n1', 4), ...polled(leads('n2', 4))];

  test('is undecided if its process logged no election, and else a note', () => {
    expect(outcomeOf(oneLeader, unlogged)).toMatch(/^undecided: .*n2 logged no election/);
    expect(outcomeOf(oneLeader, [...unlogged, leads('n2', 5)])).toMatch(/^note: in generation 4/);
  });

  test('is a note if the status may be torn', () => {
    const steps = polled(leads('n1', 4), leads('n1', 5), leads('n2', 5));
    expect(outcomeOf(oneLeader, steps)).toMatch(/^note: in generation 5/);
  });

  test('is a note if a follower names its earlier leader', () => {
    const stale = event('n3', 'leader-followed', { generation: 4, leader: 'n2' as NodeId });
    const steps = polled(leads('n2', 3), leads('n1', 4), stale);
    expect(outcomeOf('followers-name-one-leader', steps)).toMatch(/^note: .*n3 followed n2/);
  });
});

test('a replica that was not compared is named', () => {
  const name = 'replica-states-agree';
  const all = ['n1', 'n2', 'n3'].map(digests);
  const stuck = event('n3', 'state-left-out', { reason: 'stayed at index 7 of 9' });
  expect(outcomeOf(name, all)).toBe('held');
  expect(outcomeOf(name, all.slice(1))).toBe('note: the data of n1 was never compared');
  expect(outcomeOf(name, [...all, stuck])).toMatch(/^note: n3 .* stayed at index 7 of 9/);
});
