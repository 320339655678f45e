import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../src/core/model/ids.ts';
import { readOptions } from './options.ts';
import { codeOf, quorumCluster } from './quorum-cluster.fixture.ts';

type Five = [NodeId, NodeId, NodeId, NodeId, NodeId];

/** A cluster whose replicas reply without a quorum, unless `options` say otherwise. */
async function siblingCluster(options: Readonly<Record<string, string>> = {}) {
  const cluster = await quorumCluster({ options: { versions: 'vector', ...options } });
  const { at, simulation, ids } = cluster;
  const read = (node: NodeId) =>
    at(node, (session, signal) => session['read-siblings']('key', signal));
  return {
    simulation,
    nodes: ids as Five,
    read,
    values: async (node: NodeId) => (await read(node)).values.toSorted((a, b) => a - b),
    write: (node: NodeId, value: number, context: unknown = null) =>
      at(node, (session, signal) => session['write-sibling']('key', value, context, signal)),
    remove: (node: NodeId, context: unknown) =>
      at(node, (session, signal) => session['delete-siblings']('key', context, signal)),
  };
}

describe('siblings', () => {
  test('are written on both sides of a partition, and all are there when it has healed', async () => {
    const { simulation, nodes, values, write } = await siblingCluster();
    const [n1, n2, n3, n4, n5] = nodes;
    simulation.partition([n1], [n2, n3, n4, n5]);
    await write(n1, 1);
    await write(n2, 2);
    expect([await values(n1), await values(n2)]).toEqual([[1], [2]]);
    simulation.healAll();
    await simulation.run(3000);
    for (const node of nodes) expect(await values(node)).toEqual([1, 2]);
  });

  test('need as many replicas as is asked for', async () => {
    const quorums = { 'read-quorum': '3', 'write-quorum': '3' };
    const { simulation, nodes, read, write } = await siblingCluster(quorums);
    const [n1, n2, ...others] = nodes;
    simulation.partition([n1, n2], others);
    expect(await codeOf(read(n1))).toBe('no-quorum');
    expect(await codeOf(write(n1, 1))).toBe('timeout');
    await write(others[0], 2);
  });

  test('that are written at once at one node do not replace each other', async () => {
    const { simulation, nodes, values, write } = await siblingCluster();
    const [n1] = nodes;
    await Promise.all([1, 2, 3].map((value) => write(n1, value)));
    await simulation.run(1000);
    for (const node of nodes) expect(await values(node)).toEqual([1, 2, 3]);
  });

  test('stay deleted when a node that was away comes back with them', async () => {
    const { simulation, nodes, read, values, write, remove } = await siblingCluster();
    const [n1, n2, , , n5] = nodes;
    await write(n1, 1);
    await simulation.run(1000);
    simulation.kill(n5);
    const { context } = await read(n2);
    await remove(n2, context);
    await simulation.run(10_000);
    simulation.start(n5);
    await simulation.run(3000);
    for (const node of nodes) expect(await values(node)).toEqual([]);
  });
});

test('versions are of two kinds, and no other', () => {
  expect(readOptions({})).toMatchObject({ versions: 'lamport', 'read-quorum': 0 });
  expect(readOptions({ versions: 'vector' })).toMatchObject({ 'read-quorum': 1 });
  expect(readOptions({ versions: 'vector', 'read-quorum': '2' })['read-quorum']).toBe(2);
  expect(() => readOptions({ versions: 'vectors' })).toThrow('not lamport or vector');
});
