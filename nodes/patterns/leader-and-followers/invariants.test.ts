import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../../src/core/model/ids.ts';
import { event, traceFrom, type Untimed } from '../trace.fixture.ts';
import { followedLeadersStay, oneLeaderPerGeneration } from './invariants.ts';

const elected = (node: string, generation: number): Untimed =>
  event(node, 'leader-elected', { generation });

const judge = (...events: readonly Untimed[]) => oneLeaderPerGeneration.check(traceFrom(...events));

describe('one leader per generation', () => {
  test('holds while generations change hands', () => {
    expect(judge(elected('n1', 1), elected('n2', 2), elected('n1', 3)).kind).toBe('held');
  });

  test('holds when a node is elected twice in one', () => {
    expect(judge(elected('n1', 1), elected('n1', 1)).kind).toBe('held');
  });

  test('two leaders in one are named with their elections', () => {
    expect(judge(elected('n1', 1), elected('n2', 2), elected('n3', 2))).toEqual({
      kind: 'violated',
      summary: 'n2 and n3 both led generation 2',
      events: [
        { node: 'n2', number: 1, timeNs: 1, event: 'leader-elected', generation: 2 },
        { node: 'n3', number: 2, timeNs: 2, event: 'leader-elected', generation: 2 },
      ],
    });
  });
});

describe('followed leaders stay', () => {
  const judgeLeaders = (...events: readonly Untimed[]) =>
    followedLeadersStay.check(traceFrom(...events));
  const enters = (node: string, generation: number): Untimed =>
    event(node, 'generation-entered', { generation });
  const misses = (node: string, generation: number): Untimed =>
    event(node, 'leader-missed', { generation });
  const follows = (node: string, generation: number): Untimed =>
    event(node, 'leader-followed', { generation, leader: 'n1' as NodeId });
  const n1Leads = [
    ...['n1', 'n2', 'n3'].map((node) => event(node, 'started', { incarnation: 1 })),
    elected('n1', 1),
    follows('n2', 1),
    follows('n3', 1),
  ];

  test('holds when a majority had missed the leader', () => {
    const events = [misses('n2', 1), misses('n3', 1), enters('n3', 2), enters('n2', 2)];
    expect(judgeLeaders(...n1Leads, ...events, enters('n1', 2)).kind).toBe('held');
  });

  test('is violated when one member alone makes the others leave their leader', () => {
    const events = [misses('n3', 1), enters('n3', 2), enters('n2', 2), enters('n1', 2)];
    expect(judgeLeaders(...n1Leads, ...events)).toMatchObject({
      kind: 'violated',
      summary:
        'the leader of generation 1 was replaced while 2 of 3 nodes still received its messages: n2 n1',
    });
  });

  test('a member that received from the leader again may still have agreed to replace it', () => {
    const events = [misses('n2', 1), follows('n2', 1), misses('n3', 1), enters('n3', 2)];
    expect(judgeLeaders(...n1Leads, ...events, enters('n2', 2), enters('n1', 2)).kind).toBe('held');
  });

  test('a leader that stepped down or crashed does not count as followed', () => {
    const stepped = event('n1', 'leader-stepped-down', { generation: 1, reason: 'no quorum' });
    const restarted = event('n1', 'started', { incarnation: 2 });
    const events = [misses('n3', 1), enters('n3', 2), enters('n2', 2), enters('n1', 2)];
    expect(judgeLeaders(...n1Leads, stepped, ...events).kind).toBe('held');
    expect(judgeLeaders(...n1Leads, restarted, ...events).kind).toBe('held');
  });

  test('reports when no node followed a leader', () => {
    expect(judgeLeaders(enters('n1', 1)).kind).toBe('vacuous');
  });
});
