import { describe, expect, test } from 'vitest';
import type { Entry } from '../../src/core/history/entry.ts';
import { linkName, type NodeId, nodeIds } from '../../src/core/model/ids.ts';
import { bothWays } from '../../nemeses/partition-shapes.ts';
import { failoverNotes, undeclaredPort } from './failover.ts';

const nodes = nodeIds(3);
const [n1, n2, n3] = nodes as [NodeId, NodeId, NodeId];

type Mark = Pick<Entry, 'process' | 'type' | 'f' | 'value'>;

/** One fault that lasts this many seconds, with the evidence of its nemesis. */
const fault = (family: string, seconds: number, evidence: object): (Mark & { after: number })[] => {
  const process = `nemesis:${family}` as const;
  return [
    { process, type: 'invoke', f: 'start', value: {}, after: 5 },
    { process, type: 'ok', f: 'start', value: { evidence }, after: 0 },
    { process, type: 'invoke', f: 'stop', value: null, after: seconds },
    { process, type: 'ok', f: 'stop', value: null, after: 0 },
  ];
};

const cutOff = (leader: NodeId, seconds = 6) => {
  const others = nodes.filter((node) => node !== leader);
  return fault('partition', seconds, { leader, cut: bothWays([leader], others).map(linkName) });
};

const finalReads = (leader?: NodeId): (Mark & { after: number })[] => [
  { process: 'phase', type: 'info', f: 'final-reads', value: { leader }, after: 5 },
];

function notesOn(...groups: readonly (readonly (Mark & { after: number })[])[]) {
  let seconds = 0;
  const marks = groups.flat().map(({ after, ...mark }, index): Entry => {
    seconds += after;
    return Object.assign(mark, { index, timeNs: seconds * 1e9 });
  });
  return failoverNotes(marks, nodes);
}

describe('a leader that was out of reach', () => {
  test('and was the leader before and after is a note', () => {
    const notes = notesOn(cutOff(n1), fault('kill', 4, { leader: n1, after: { n1: 'dead' } }), [
      ...finalReads(n1),
    ]);
    expect(notes).toMatchObject([
      {
        type: 'no-failover',
        kind: 'note',
        summary:
          'no leader was replaced: n1 was unreachable 2 times, for up to 6.0 s, and was the leader before and after',
      },
    ]);
  });

  test('is a note also if each node is a role of its own', () => {
    const roles = nodes.map((node) => ({ nodes: [node], servesClients: true }));
    const load = { process: 'phase', type: 'info', f: 'load', value: { roles }, after: 0 } as const;
    expect(notesOn([load], cutOff(n1), finalReads(n1))).toMatchObject([{ type: 'no-failover' }]);
    expect(notesOn([load], cutOff(n1), finalReads(n2))).toEqual([]);
  });

  test('and was replaced gets no note', () => {
    expect(notesOn(cutOff(n1), finalReads(n2))).toEqual([]);
    expect(notesOn(cutOff(n1), cutOff(n2), finalReads(n1))).toEqual([]);
  });

  test('gets no note if the last leader is unknown', () => {
    expect(notesOn(cutOff(n1), finalReads())).toEqual([]);
  });

  test('too shortly, or not from a majority, gets no note', () => {
    expect(notesOn(cutOff(n1, 1), finalReads(n1))).toEqual([]);
    const oneLink = { leader: n1, cut: bothWays([n1], [n3]).map(linkName) };
    expect(notesOn(fault('partition', 6, oneLink), finalReads(n1))).toEqual([]);
    const oneWay = { leader: n1, cut: ['n1→n2', 'n1→n3'] };
    expect(notesOn(fault('partition', 6, oneWay), finalReads(n1))).toEqual([]);
  });
});

test('a port that no link has is named, with what to do', () => {
  const value = { from: n2, to: n1, port: 26379 };
  expect(
    notesOn([{ process: 'phase', type: 'info', f: undeclaredPort, value, after: 1 }]),
  ).toMatchObject([
    {
      kind: 'note',
      summary:
        'n2 tried to connect to n1 at port 26379, which no link covers: add 26379 to ports.peers of the system',
    },
  ]);
});
