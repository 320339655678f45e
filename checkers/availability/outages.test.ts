import { describe, expect, test } from 'vitest';
import { marksIn } from '../../src/core/history/entry-columns.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import { nodeIds } from '../../src/core/model/ids.ts';
import { type Event, phase } from './events.fixture.ts';
import { newOutages } from './new-outages.ts';
import { outagesIn } from './outages.ts';
import type { ProgressLimits } from './progress-limits.ts';

const nodes = nodeIds(3);
const withoutFailover: ProgressLimits = { healedSeconds: 5, timeoutSeconds: 1 };
const withFailover: ProgressLimits = { ...withoutFailover, failover: { seconds: 8, awayMax: 1 } };

type Period = readonly [from: number, to: number];

/** One operation a second at each node. */
const tries = (at: readonly string[], [from, to]: Period, end: Partial<Event>, f = 'write') =>
  Array.from({ length: to - from }, (_, n) => from + n).flatMap((second) =>
    at.flatMap((node) => {
      const call = { process: Number(node.slice(1)) + (f === 'read' ? 10 : 0), f, value: 1, node };
      return [
        { ...call, second, type: 'invoke' },
        { ...call, second: second + 0.5, ...end },
      ] as Event[];
    }),
  );
const served = (period: Period, f?: string) => tries(nodes, period, { type: 'ok' }, f);
const unserved = (period: Period, at: readonly string[] = nodes) =>
  tries(at, period, { type: 'fail', error: 'no-leader' });

function start(family: string, second: number, evidence: object, value = {}): Event[] {
  const call = { process: `nemesis:${family}`, second, f: 'start' } as const;
  return [
    { ...call, type: 'invoke', value },
    { ...call, type: 'ok', value: { ...value, evidence } },
  ];
}

function stop(family: string, second: number, type: Event['type'] = 'ok'): Event[] {
  const call = { process: `nemesis:${family}`, second, f: 'stop', value: null } as const;
  return [
    { ...call, type: 'invoke' },
    { ...call, type },
  ];
}

const during = (family: string, [from, to]: Period, evidence: object, value = {}): Event[] => [
  ...start(family, from, evidence, value),
  ...stop(family, to),
];

const isolated = (node: string) => ({
  cut: nodes.flatMap((other) => (other === node ? [] : [`${node}→${other}`, `${other}→${node}`])),
});

/** The load is served until second 10, and again from 30 to 40. */
function findingsOf(events: readonly Event[], limits = withFailover, setUpSeconds = 0) {
  const entries = [phase(setUpSeconds, 'load'), ...events, ...served([0, 10]), ...served([30, 40])]
    .toSorted((a, b) => a.second - b.second)
    .map(({ second, ...entry }, index): Entry =>
      Object.assign(entry, { index, timeNs: second * 1e9 }),
    );
  const marks = marksIn({ entries });
  return newOutages(outagesIn(marks, { entries }, nodes, limits), {}, marks, { entries });
}

const outage = unserved([10, 30]);
const leaderCut = during('partition', [10, 30], isolated('n1'));

describe('a connected majority that serves nobody', () => {
  test('is a violation only if the system must do without that node', () => {
    const typesIf = (among: readonly string[]): string[] =>
      findingsOf([...leaderCut, ...outage], {
        ...withFailover,
        failover: { seconds: 8, awayMax: 1, among },
      }).map(({ type }) => type);
    expect(typesIf(['n1'])).toEqual(['lasting-outage']);
    expect(typesIf(['n2'])).toEqual([]);
  });

  test('is a violation, with the nodes, the fault and the limit', () => {
    expect(findingsOf([...leaderCut, ...outage])).toMatchObject([
      {
        type: 'lasting-outage',
        kind: 'liveness',
        summary: expect.stringMatching(
          /^no operation succeeded for 20.0 s, though n2 n3 were up and connected \(under partition\).*no-leader.*the limit is 8 s$/,
        ),
        details: { away: ['n1'] },
      },
    ]);
  });

  test('passes if it is served within the limit and one timeout', () => {
    expect(findingsOf([...leaderCut, ...unserved([10, 18]), ...served([18, 30])])).toEqual([]);
  });

  test('gets longer while a clock that went back may delay timers', () => {
    const back = (offsetMs: number) => during('clock', [5, 6], {}, { mode: 'offset', offsetMs });
    expect(findingsOf([...back(-20_000), ...leaderCut, ...outage])).toEqual([]);
    expect(findingsOf([...back(-10_000), ...leaderCut, ...outage])).toHaveLength(1);
  });

  test('passes without the promise of a failover', () => {
    expect(findingsOf([...leaderCut, ...outage], withoutFailover)).toEqual([]);
  });

  test('is a violation even if it serves reads', () => {
    expect(findingsOf([...leaderCut, ...outage, ...served([10, 30], 'read')])).toMatchObject([
      { title: 'a connected majority served no write' },
    ]);
  });

  test.each([
    ['dead', during('kill', [10, 30], { after: { n1: 'dead' } })],
    ['paused', during('pause', [10, 30], { after: { n1: 'paused' } })],
    ['cut off by a scenario', during('partition', [10, 30], { ...isolated('n1'), isStaged: true })],
    [
      'cut off in place of another',
      [
        ...start('partition', 5, isolated('n2')),
        ...during('partition', [10, 30], isolated('n1'), { replaces: true }),
      ],
    ],
  ])('is a violation while the third node is %s', (_, faults) => {
    expect(findingsOf([...faults, ...outage])).toHaveLength(1);
  });

  test.each([
    ['the third node can still send', during('partition', [10, 30], { cut: ['n2→n1', 'n3→n1'] })],
    ['the third node has a full disk', during('disk-full', [10, 30], { after: { n1: {} } })],
    ['two nodes are cut off', [...start('partition', 5, isolated('n2')), ...leaderCut]],
    ['a custom fault is active', [...leaderCut, ...during('own', [5, 30], { custom: true })]],
    [
      'its messages are held',
      during('partition', [10, 30], { ...isolated('n1'), links: ['n2→n3'], isStaged: true }),
    ],
    [
      'one of it has lost its disk',
      [...during('kill', [5, 6], { after: { n2: 'dead' } }, { disk: 'empty' }), ...leaderCut],
    ],
    [
      'the restart of one of it was not confirmed',
      [...start('kill', 5, { after: { n2: 'dead' } }), ...stop('kill', 6, 'info'), ...leaderCut],
    ],
  ])('passes while %s', (_, faults) => {
    expect(findingsOf([...faults, ...outage])).toEqual([]);
  });

  test('passes if clients did not try each of its nodes', () => {
    expect(findingsOf([...leaderCut, ...unserved([10, 30], ['n1', 'n2'])])).toEqual([]);
  });

  test('is timed from when a held load resumes', () => {
    expect(findingsOf([...leaderCut, ...unserved([23, 30])])).toEqual([]);
    expect(findingsOf([...leaderCut, ...unserved([18, 30])])).toMatchObject([
      { details: { seconds: 12 } },
    ]);
  });

  test('is left to the step that has timed the same failover', () => {
    const missed = phase(29, 'sweep-leftover', { type: 'leader-not-replaced', isCertain: true });
    expect(findingsOf([...leaderCut, ...outage, missed])).toEqual([]);
  });
});

describe('a system without a promise', () => {
  const allDead = { after: { n1: 'dead', n2: 'dead', n3: 'dead' } };

  test('must serve in time after healing, also if it does later', () => {
    const judged = (healed: number) =>
      findingsOf([...during('kill', [10, healed], allDead), ...outage], withoutFailover);
    expect(judged(20)).toMatchObject([{ title: 'a system without a fault served no operation' }]);
    expect(judged(25)).toEqual([]);
  });

  test('must serve while a removed member cannot be added again', () => {
    const removal = start('member-change', 8, { custom: true, after: { n3: 'removed' } });
    const failedReturn = stop('member-change', 10, 'info');
    expect(findingsOf([...removal, ...failedReturn, ...outage], withoutFailover)).toHaveLength(1);
    expect(findingsOf([...removal, ...outage], withoutFailover)).toEqual([]);
  });
});

test('a system that took long to start gets as long after a restart, but not after a cut', () => {
  const killed = during('kill', [10, 11], { after: { n1: 'dead', n2: 'dead', n3: 'dead' } });
  const cut = during('partition', [10, 11], isolated('n1'));
  expect(findingsOf([...killed, ...outage], withFailover, 1)).toHaveLength(1);
  expect(findingsOf([...killed, ...outage], withFailover, 8)).toEqual([]);
  expect(findingsOf([...cut, ...outage], withFailover, 8)).toHaveLength(1);
});
