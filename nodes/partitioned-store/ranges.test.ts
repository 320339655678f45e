import { describe, expect, test } from 'vitest';
import type { SessionError } from '../../src/core/model/error-registry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Traced } from '../../src/core/model/trace.ts';
import { partitionCluster, writes } from './partition-cluster.fixture.ts';

type Cluster = Awaited<ReturnType<typeof partitionCluster>>;

const names = Array.from({ length: 40 }, (_, n) => `row${String(n).padStart(2, '0')}`);
const ranges = { partitions: 'ranges', 'split-keys-max': '8' };

const scan = ({ at }: Cluster, node: NodeId, from: string, to: string) =>
  at(node, (session, signal) => session.scan(from, to, signal));

const splitsIn = ({ simulation }: Cluster) =>
  simulation.trace.filter((event): event is Traced<'range-split'> => event.event === 'range-split');

describe('a scan', () => {
  test.each([ranges, { partitions: '32' }])(
    'finds all keys of a range in their order, at any node: %j',
    async (options) => {
      const cluster = await partitionCluster({ options });
      const { ids, write } = cluster;
      await write(ids[0], 7, names.toReversed());
      const wanted = names.slice(3, 30).map((name) => [name, 7]);
      for (const node of ids) expect(await scan(cluster, node, 'row03', 'row30')).toEqual(wanted);
      expect(await scan(cluster, ids[1], 'row30', 'row03')).toEqual([]);
    },
  );

  test('is refused when it has more keys than fit into a reply', async () => {
    const cluster = await partitionCluster({ options: ranges });
    const { ids, write } = cluster;
    for (let part = 0; part < 6; part++)
      await write(
        ids[0],
        1,
        Array.from({ length: 100 }, (_, n) => `${part}/${n}`),
      );
    const code = await scan(cluster, ids[1], '0', '9').catch((error: SessionError) => error.code);
    expect(code).toBe('too-many-rows');
    expect(await scan(cluster, ids[1], '0', '3')).toHaveLength(300);
  });
});

describe('a range', () => {
  test('is split when it grows, and its halves are given to other nodes', async () => {
    const cluster = await partitionCluster({ options: ranges });
    const { ids, simulation, write } = cluster;
    await write(ids[0], 1, names);
    await simulation.run(5000);
    const starts = new Set(splitsIn(cluster).map(({ at }) => at));
    expect(starts.size).toBeGreaterThan(3);
    await write(ids[1], 2, names);
    const users = simulation.trace.filter(({ event }) => event === 'key-used').slice(-names.length);
    expect(new Set(users.map(({ node }) => node))).toEqual(new Set(ids));
    expect(await scan(cluster, ids[2], 'row', 'rox')).toEqual(names.map((name) => [name, 2]));
  });

  test('is split when its keys are used often', async () => {
    const cluster = await partitionCluster({
      options: { partitions: 'ranges', 'split-uses-max': '50' },
    });
    const { ids, simulation, open } = cluster;
    const session = await open(ids[0]);
    for (let turn = 0; turn < 100; turn++)
      await simulation.settle(
        session.transact(writes(turn, ['a', 'b']), new AbortController().signal),
        1000,
      );
    expect(splitsIn(cluster)).toMatchObject([{ range: '', at: 'b', keys: 2 }]);
  });

  test('is split in the end when its owner lost power meanwhile', async () => {
    const cluster = await partitionCluster({ options: ranges });
    const { ids, simulation, write } = cluster;
    const core = ['n1', 'n2'] as NodeId[];
    for (const node of core) simulation.kill(node);
    await write(ids[0], 1, names);
    await simulation.run(1000);
    expect(splitsIn(cluster)).toHaveLength(1);
    simulation.losePower(ids[0]);
    for (const node of [ids[0], ...core]) simulation.start(node);
    await simulation.run(5000);
    expect(splitsIn(cluster).length).toBeGreaterThan(3);
    expect(await scan(cluster, ids[2], 'row', 'rox')).toEqual(names.map((name) => [name, 1]));
  });
});
