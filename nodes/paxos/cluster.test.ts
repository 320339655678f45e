import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../src/core/model/ids.ts';
import { askStatus } from '../kit/ask-status.ts';
import { LogCluster } from '../replicated-log/log-cluster.fixture.ts';
import { paxosNode } from './node.ts';

async function clusterOf(nodes: number, options: Record<string, string> = {}) {
  const cluster = new LogCluster({ nodes, seed: 1, options, program: paxosNode });
  const leader = await cluster.elect();
  await cluster.simulation.run(200);
  return { cluster, simulation: cluster.simulation, leader };
}

async function put(cluster: LogCluster, node: NodeId, value: number): Promise<void> {
  const session = await cluster.session(node);
  await cluster.call((signal) => session.put('key', value, signal));
}

async function get(cluster: LogCluster, node: NodeId) {
  const session = await cluster.session(node);
  return cluster.call((signal) => session.get('key', signal));
}

const heldAt = async ({ simulation }: LogCluster, node: NodeId) =>
  (await simulation.settle(askStatus(simulation.clientEnv(node), node, 1000), 2000)).held!;

describe('a Paxos cluster', () => {
  test.each([1, 2, 3, 5])('%i nodes have one leader, and serve at every node', async (nodes) => {
    const { cluster, simulation } = await clusterOf(nodes);
    await put(cluster, cluster.ids.at(-1)!, 1);
    for (const id of cluster.ids) expect(await get(cluster, id)).toBe(1);
    await simulation.run(10_000);
    expect(cluster.events('leader-elected').length).toBe(1);
  });

  test('keeps what was acknowledged when any minority dies, the leader included', async () => {
    const { cluster, simulation, leader } = await clusterOf(5);
    const [a, b] = cluster.others(leader) as [NodeId, NodeId];
    await put(cluster, a, 1);
    simulation.kill(leader);
    simulation.kill(a);
    await cluster.elect();
    expect(await get(cluster, b)).toBe(1);
  });

  test('acknowledges nothing without a majority, and goes on when one is back', async () => {
    const { cluster, simulation, leader } = await clusterOf(3);
    const others = cluster.others(leader);
    for (const id of others) simulation.kill(id);
    await expect(put(cluster, leader, 1)).rejects.toThrow();
    simulation.start(others[0]!);
    await cluster.elect();
    await put(cluster, leader, 2);
    expect(await get(cluster, others[0]!)).toBe(2);
  });

  test('keeps what was acknowledged when all nodes lose power', async () => {
    const { cluster, simulation } = await clusterOf(3);
    await put(cluster, cluster.ids[0]!, 1);
    for (const id of cluster.ids) simulation.losePower(id);
    simulation.startAll();
    await simulation.run(100);
    await cluster.elect();
    expect(await get(cluster, cluster.ids[1]!)).toBe(1);
  });

  test('brings a node up to date that missed more than the others keep', async () => {
    const options = { 'values-kept': '64', 'snapshot-after-entries': '50' };
    const { cluster, simulation, leader } = await clusterOf(3, options);
    const [a, b] = cluster.others(leader) as [NodeId, NodeId];
    simulation.kill(a);
    for (let value = 0; value < 150; value++) await put(cluster, leader, value);
    simulation.start(a);
    await simulation.run(2000);
    // It can form a majority with b only if it has its own copy of the state.
    simulation.kill(leader);
    await cluster.elect();
    expect(await get(cluster, b)).toBe(149);
    expect(await get(cluster, a)).toBe(149);
  });

  test('bounds what a node keeps', async () => {
    const options = {
      'values-kept': '64',
      'snapshot-after-entries': '50',
      'segment-bytes-max': '2000',
    };
    const { cluster, simulation, leader } = await clusterOf(3, options);
    for (let value = 0; value < 300; value++) await put(cluster, leader, value);
    await simulation.run(1000);
    const held = await heldAt(cluster, leader);
    expect(held['accepted values']!.count).toBe(64);
    expect(held['journal records']!.count).toBeLessThan(120);
  });
});
