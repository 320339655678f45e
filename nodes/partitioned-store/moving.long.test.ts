import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Traced } from '../../src/core/model/trace.ts';
import { coreNodes } from './layout.ts';
import { partitionCluster } from './partition-cluster.fixture.ts';

type Cluster = Awaited<ReturnType<typeof partitionCluster>>;

const leave = ({ at }: Cluster, node: NodeId): Promise<void> =>
  at(node, (session, signal) => session['leave-cluster'](signal));

/** The node that last accepted work on the key. */
const userOf = ({ simulation }: Cluster, key: string): NodeId | undefined =>
  simulation.trace
    .filter((event): event is Traced<'key-used'> => event.event === 'key-used')
    .findLast((event) => event.key === key)?.node;

describe('a node that leaves', () => {
  test('gives its partitions to others, with what was written and when', async () => {
    const cluster = await partitionCluster();
    const { ids, keys, simulation, at, get, write } = cluster;
    const [n4, n5, n6] = ids;
    await write(n4, 1);
    const snapshot = (time: number | null) =>
      at(n5, (session, signal) => session['read-snapshot'](keys, time, signal));
    const before = await snapshot(null);
    await write(n4, 2);
    await leave(cluster, n6);
    simulation.kill(n6);
    for (const key of keys) expect(await get(n4, key)).toBe(2);
    expect(userOf(cluster, keys[2])).not.toBe(n6);
    expect(await snapshot(before.time)).toEqual(before);
  });

  test('gets its share again when it comes back', async () => {
    const cluster = await partitionCluster();
    const { ids, keys, simulation, get, write } = cluster;
    const [n4, , n6] = ids;
    await write(n4, 1);
    await leave(cluster, n6);
    simulation.kill(n6);
    await simulation.run(500);
    simulation.start(n6);
    await simulation.run(3000);
    for (const key of keys) expect(await get(n4, key)).toBe(1);
    const joins = simulation.trace.filter(({ event }) => event === 'join-planned');
    expect(joins).toMatchObject([{ node: n6, moves: 10, partitions: 32, nodes: 3 }]);
  });

  test('keeps its partitions when no node takes them', async () => {
    const cluster = await partitionCluster();
    const { ids, keys, simulation, get, write, open } = cluster;
    const [n4, n5, n6] = ids;
    await write(n4, 1);
    for (const node of [n4, n5]) simulation.kill(node);
    const session = await open(n6);
    const leaving = session['leave-cluster'](new AbortController().signal);
    leaving.catch(() => {});
    await simulation.run(5000);
    expect(await get(n6, keys[2])).toBe(1);
  });
});

describe('without the core', () => {
  test('data are served, by nodes that restart too, and nothing moves', async () => {
    const cluster = await partitionCluster();
    const { ids, keys, simulation, get, write, open } = cluster;
    const [n4, n5, n6] = ids;
    for (const node of coreNodes) simulation.kill(node);
    await write(n4, 1);
    simulation.losePower(n5);
    simulation.start(n5);
    await simulation.run(5000);
    await write(n5, 2);
    for (const key of keys) expect(await get(n6, key)).toBe(2);

    const session = await open(n6);
    const leaving = session['leave-cluster'](new AbortController().signal);
    leaving.catch(() => {});
    await simulation.run(2000);
    expect(await get(n4, keys[2])).toBe(2);
    expect(userOf(cluster, keys[2])).toBe(n6);
    for (const node of coreNodes) simulation.start(node);
    await simulation.settle(leaving, 5000);
    expect(await get(n4, keys[2])).toBe(2);
    expect(userOf(cluster, keys[2])).not.toBe(n6);
  });
});

describe('a node that was cut off from the core', () => {
  const movedMeanwhile = async (options: Readonly<Record<string, string>>) => {
    const cluster = await partitionCluster({ options });
    const { ids, keys, simulation, get, write } = cluster;
    const [n4, , n6] = ids;
    await write(n4, 1);
    simulation.partition([n4], coreNodes);
    await leave(cluster, n6);
    simulation.kill(n6);
    simulation.heal([n4], coreNodes);
    await simulation.run(4000);
    expect(await get(n4, keys[2])).toBe(1);
    return simulation.trace.filter(({ node, event }) => node === n4 && event === 'map-read').length;
  };

  test('receives the changes alone', async () => {
    expect(await movedMeanwhile({})).toBe(1);
  });

  test('reads the whole map where the core no longer keeps the changes', async () => {
    expect(await movedMeanwhile({ 'watch-events-max': '3' })).toBe(2);
  });
});

test('without a map of all partitions a node refuses, and does nothing', async () => {
  const { ids, keys, simulation, get } = await partitionCluster({ core: 'never started' });
  const refused = get(ids[0], keys[0]);
  await expect(refused).rejects.toMatchObject({ code: 'partition-moving' });
  for (const node of coreNodes) simulation.start(node);
  await simulation.run(3000);
  expect(await get(ids[0], keys[0])).toBeNull();
});
