import { describe, expect, test } from 'vitest';
import { marksIn } from '../../src/core/history/entry-columns.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import { linkName, type NodeId, nodeIds } from '../../src/core/model/ids.ts';
import { bothWays, partitionShapes } from '../../nemeses/partition-shapes.ts';
import { connectedMajority } from './connected-majority.ts';
import { type Event, phase } from './events.fixture.ts';
import { stallsIn } from './stalls.ts';

const nodes = nodeIds(5);
const [n1, n2, n3, n4, n5] = nodes as [NodeId, NodeId, NodeId, NodeId, NodeId];

/**
 * One operation per second at each of these nodes during this period, all with the same outcome.
 */
const tries = (
  at: readonly NodeId[],
  [from, to]: readonly [number, number],
  end: Partial<Event> = { type: 'info', error: 'timeout' },
): Event[] =>
  Array.from({ length: to - from }, (_, n) => from + n).flatMap((second) =>
    at.flatMap((node) => {
      const process = Number(node.slice(1));
      return [
        { second, process, type: 'invoke' as const, f: 'read', value: 1, node },
        { second: second + 0.5, process, type: 'ok' as const, f: 'read', value: 1, node, ...end },
      ];
    }),
  );

const fault = ([from, to]: readonly [number, number], evidence: unknown): Event[] => {
  const nemesis = { process: 'nemesis:partition' as const, value: { shape: 'some' } };
  return [
    { ...nemesis, second: from, type: 'invoke', f: 'start' },
    { ...nemesis, second: from, type: 'ok', f: 'start', value: { shape: 'some', evidence } },
    { ...nemesis, second: to, type: 'invoke', f: 'stop' },
    { ...nemesis, second: to, type: 'ok', f: 'stop' },
  ];
};

/** Load from second 0 to 30 in a system that guarantees responses within five seconds. */
function stallsOf(events: readonly Event[], load: object = { stallSecondsMax: 5 }) {
  const entries = [phase(0, 'load', load), ...events, phase(30, 'heal')]
    .toSorted((a, b) => a.second - b.second)
    .map(({ second, ...entry }, index): Entry =>
      Object.assign(entry, { index, timeNs: second * 1e9 }),
    );
  return stallsIn(marksIn({ entries }), { entries }, nodes);
}

const works = (from: number, to: number) => tries(nodes, [from, to], { type: 'ok' });
const cutOff = { cut: bothWays([n1], [n2, n3, n4, n5]).map(linkName) };
const healthy = [...works(0, 10), ...works(20, 30)];

describe('a stall while a majority is up and connected', () => {
  test('is found, with how long it lasted, under which fault, and who could have served', () => {
    const stalls = stallsOf([...healthy, ...fault([10, 20], cutOff), ...tries(nodes, [10, 20])]);
    expect(stalls?.findings).toMatchObject([
      {
        type: 'stall',
        kind: 'liveness',
        summary:
          'no operation succeeded for 11.0 s, though n2 n3 n4 n5 were up and connected (under partition some); the system promises 5 s',
      },
    ]);
  });

  test('is none within the bound', () => {
    const events = [
      ...works(0, 10),
      ...fault([10, 20], cutOff),
      ...tries(nodes, [10, 14]),
      ...works(14, 30),
    ];
    expect(stallsOf(events)).toMatchObject({ findings: [] });
  });

  test('is not reported if the workload refused, because the system responded', () => {
    const refused = tries(nodes, [10, 20], { type: 'fail', error: 'other value' });
    expect(stallsOf([...healthy, ...refused])).toMatchObject({ findings: [] });
    const unserved = tries(nodes, [10, 20], { type: 'fail', error: 'no-leader' });
    expect(stallsOf([...healthy, ...unserved])?.findings).toHaveLength(1);
  });

  test('is none where clients tried at nodes that were cut off, or not at all', () => {
    const partitioned = [...healthy, ...fault([10, 20], cutOff)];
    expect(stallsOf([...partitioned, ...tries([n1], [10, 20])])).toMatchObject({ findings: [] });
    expect(stallsOf([...partitioned, ...tries([n1, n2, n3], [10, 20])])).toMatchObject({
      findings: [],
    });
    expect(stallsOf(partitioned)).toMatchObject({ findings: [] });
  });

  test.each([
    ['a majority was dead', { after: { n1: 'dead', n2: 'dead', n3: 'dead' } }],
    ['nothing says what the fault has touched', { why: 'unknown' }],
  ])('is none where %s', (_, evidence) => {
    const events = [...healthy, ...fault([10, 20], evidence), ...tries(nodes, [10, 20])];
    expect(stallsOf(events)).toMatchObject({ findings: [] });
  });

  test('is none where every majority was touched before the bound', () => {
    const pairs = [
      [n1, n2],
      [n3, n4],
      [n5, n1],
    ] as const;
    const faults = pairs.flatMap(([a, b], n) =>
      fault([10 + 3 * n, 13 + 3 * n], { after: { [a]: 'dead', [b]: 'dead' } }),
    );
    expect(stallsOf([...healthy, ...faults, ...tries(nodes, [10, 20])])).toMatchObject({
      findings: [],
    });
  });

  test('is not judged where the system states no bound', () => {
    expect(stallsOf(tries(nodes, [0, 30]), {})).toBeUndefined();
  });
});

describe('a connected majority', () => {
  const majorityUnder = (links: readonly string[]) =>
    connectedMajority(nodes, [{ touched: new Set(links) }]);
  const cutBy = (shape: keyof typeof partitionShapes) =>
    partitionShapes[shape].links({ order: nodes, leader: undefined }).map(linkName);

  test('is the larger half, and a half with the bridge', () => {
    expect(majorityUnder(cutBy('halves'))).toEqual([n1, n2, n3]);
    expect(majorityUnder(cutBy('bridge'))).toEqual([n1, n2, n3]);
  });

  test('is none where each node sees other ones', () => {
    expect(majorityUnder(cutBy('majorities-ring'))).toBeUndefined();
  });

  test('has no node that clients cannot reach', () => {
    expect(majorityUnder(['clients→n1', 'clients→n2'])).toEqual([n3, n4, n5]);
    expect(majorityUnder(['clients→n1', 'clients→n2', 'clients→n3'])).toBeUndefined();
  });
});
