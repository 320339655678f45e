import { describe, expect, test } from 'vitest';
import { nodeIds, type NodeId } from '../../src/core/model/ids.ts';
import { Simulation } from '../../src/simulator/simulation.ts';
import { gossipNode } from './node.ts';
import { openSession, type GossipSession } from './session.ts';

function clusterOf(nodes: number, options: Readonly<Record<string, string>> = {}) {
  const ids = nodeIds(nodes);
  const simulation = new Simulation({
    seed: 1,
    program: gossipNode,
    settings: { members: ids, bugs: [], options },
  });
  simulation.startAll();
  const call = async <T>(
    node: NodeId,
    make: (session: GossipSession, signal: AbortSignal) => Promise<T>,
  ): Promise<T> => {
    const opening = openSession(simulation.clientEnv(node), 'c');
    const session = await simulation.settle(opening, 5000);
    return simulation.settle(make(session, new AbortController().signal), 5000);
  };
  const gone = (node: NodeId) => call(node, (one, signal) => one['suspected-nodes'](signal));
  const read = (node: NodeId) => call(node, (one, signal) => one['read-set']('s', signal));
  const add = (node: NodeId, element: number) =>
    call(node, (one, signal) => one['add-to-set']('s', element, signal));
  return { simulation, ids, call, gone, read, add };
}

const [n1, n2, n3] = nodeIds(3) as [NodeId, NodeId, NodeId];

describe('a gossiping cluster', () => {
  test('takes a killed node for dead, and a restarted one for alive', async () => {
    const { simulation, gone } = clusterOf(5);
    await simulation.run(1000);
    expect(await gone(n1)).toEqual([]);
    simulation.kill(n3);
    await simulation.run(3000);
    for (const node of [n1, n2]) expect(await gone(node)).toEqual([n3]);
    simulation.start(n3);
    await simulation.run(1000);
    for (const node of [n1, n2]) expect(await gone(node)).toEqual([]);
  });

  test('believes a node that takes its leave at once, and takes it back', async () => {
    const { simulation, gone, call } = clusterOf(5);
    await simulation.run(1000);
    await call(n3, (one, signal) => one['leave-cluster'](signal));
    simulation.kill(n3);
    await simulation.run(500);
    expect(await gone(n1)).toEqual([n3]);
    simulation.start(n3);
    await simulation.run(1000);
    expect(await gone(n1)).toEqual([]);
  });

  test('brings together what was written on both sides of a partition', async () => {
    const { simulation, ids, read, add, gone } = clusterOf(3);
    await simulation.run(500);
    simulation.partition([n1], [n2, n3]);
    await add(n1, 1);
    await add(n2, 2);
    await simulation.run(5000);
    expect(await gone(n1)).toEqual([n2, n3]);
    expect(await read(n3)).toEqual([2]);
    simulation.healAll();
    await simulation.run(2000);
    for (const node of ids) {
      expect((await read(node)).toSorted((a, b) => a - b)).toEqual([1, 2]);
      expect(await gone(node)).toEqual([]);
    }
  });
});

test('what a node acknowledged survives a power failure of all, snapshots between or not', async () => {
  const { simulation, ids, read, add } = clusterOf(3, { 'snapshot-after-entries': '4' });
  await simulation.run(100);
  for (let element = 0; element < 10; element++) await add(n1, element);
  for (const id of ids) simulation.losePower(id);
  simulation.startAll();
  await simulation.run(1000);
  expect(await read(n2)).toHaveLength(10);
});
