import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { nodeIds, type NodeId } from '../src/core/model/ids.ts';
import type { FaultReport } from '../src/core/seams/nemesis.ts';
import type { Cluster, Nodes } from '../src/core/seams/runtime.ts';
import { simulatedCluster } from '../test/support/simulated-cluster.ts';
import { kill } from './kill.ts';
import { findLeader, leaderAmong } from './leader.ts';
import { partition } from './partition.ts';

const nodes = nodeIds(3);
const [n1, n2, n3] = nodes as [NodeId, NodeId, NodeId];

describe('the leader that nodes name', () => {
  const statusOf = (node: NodeId, leader: NodeId | undefined, generation = 0) =>
    ({ node, role: node === leader ? 'leader' : 'follower', leader, generation }) as const;

  test('is that of the newest generation', () => {
    const statuses = [statusOf(n1, n1, 4), statusOf(n2, n1, 4), statusOf(n3, n3, 5)];
    expect(leaderAmong(nodes, statuses)).toBe(n3);
    expect(leaderAmong(nodes, [...statuses, statusOf(n2, undefined, 6)])).toBe(n3);
  });

  test('is the one that most name, where there are no generations', () => {
    expect(leaderAmong(nodes, [statusOf(n1, n1), statusOf(n2, n2), statusOf(n3, n2)])).toBe(n2);
  });

  test('need not respond itself, but must run', () => {
    const followers = [statusOf(n2, n1), statusOf(n3, n1)];
    expect(leaderAmong(nodes, followers)).toBe(n1);
    expect(leaderAmong([n2, n3], followers)).toBeUndefined();
  });
});

describe('a fault that is meant for the leader', () => {
  let cluster: Cluster;
  let leader: NodeId;
  beforeAll(async () => {
    cluster = await simulatedCluster({ nodes });
    leader = (await findLeader(cluster.nodes)).leader!;
  });
  afterAll(() => cluster[Symbol.asyncDispose]());

  /** The nodes, but every reply to a query arrives too late. */
  const silent = (more: Partial<Nodes> = {}): Cluster => ({
    ...cluster,
    nodes: { ...cluster.nodes, status: () => Promise.resolve(undefined), ...more },
  });
  const others = () => nodes.filter((node) => node !== leader);
  /** An order in which the leader would be the last random target. */
  const order = () => [...others(), leader];
  const isolate = (over: Cluster): Promise<FaultReport> =>
    partition.apply(
      { f: 'start', value: { shape: 'leader-alone', mode: 'blackhole', order: order() } },
      over,
    );

  test('hits it, and records that', async () => {
    const { evidence } = await isolate(cluster);
    expect(evidence).toMatchObject({ leader, hitsLeader: true });
    await partition.heal(cluster);
  });

  test('hits the last known one if no node names it in time, and does not count', async () => {
    const { outcome, evidence } = await isolate(silent());
    expect(outcome).toBe('installed');
    expect(evidence).toMatchObject({
      leader: 'unknown',
      lastKnownLeader: leader,
      hitsLeader: false,
      cut: expect.arrayContaining(others().map((node) => `${leader}→${node}`)) as string[],
    });
    await partition.heal(cluster);
  });

  test('hits another if none was ever known, and does not count', async () => {
    const never = silent({ lastKnownLeader: () => undefined });
    const start = { f: 'start', value: { target: 'leader', order: order() } };
    const { evidence } = await kill.apply(start, never);
    expect(evidence).toMatchObject({
      leader: 'unknown',
      hitsLeader: false,
      after: { [others()[0]!]: 'dead' },
    });
    await kill.heal(cluster);
  });

  test('is asked for by its name only', () => {
    expect(kill.asksForLeader?.({ 'kill.target': 'one,leader' })).toBe(true);
    expect(kill.asksForLeader?.({ 'kill.target': 'one' })).toBe(false);
    expect(kill.asksForLeader?.({})).toBe(false);
    expect(partition.asksForLeader!({ 'partition.shape': 'halves,deaf-leader' })).toBe(true);
    expect(partition.asksForLeader!({ 'partition.shape': 'halves' })).toBe(false);
    expect(partition.asksForLeader!({})).toBe(false);
  });
});
