import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../src/core/model/ids.ts';
import { askStatus } from '../kit/ask-status.ts';
import { FlatFolder } from '../../src/runtimes/disks/model/flat-folder.ts';
import { codeOf, quorumCluster } from './quorum-cluster.fixture.ts';

type Five = [NodeId, NodeId, NodeId, NodeId, NodeId];

describe('a quorum store', () => {
  test.each([1, 2, 3, 5])(
    'of %i nodes reads at any node what was written at another',
    async (n) => {
      const { ids, get, put } = await quorumCluster({ nodes: n });
      for (const [place, node] of ids.entries()) {
        await put(node, place);
        for (const other of ids) expect(await get(other)).toBe(place);
      }
    },
  );

  test('has null for an unwritten key, and a set apart from a register of the same key', async () => {
    const { ids, at, get, put } = await quorumCluster({});
    const [n1, n2] = ids as Five;
    expect(await get(n1)).toBeNull();
    await put(n1, 7);
    for (const [node, element] of [[n1, 1] as const, [n2, 2] as const])
      await at(node, (session, signal) => session['add-to-set']('key', element, signal));
    const read = await at(n2, (session, signal) => session['read-set']('key', signal));
    expect(new Set(read)).toEqual(new Set([1, 2]));
    expect(await get(n2)).toBe(7);
  });

  test('serves while a majority lives', async () => {
    const { ids, simulation, get, put } = await quorumCluster({});
    const [n1, n2, n3, n4, n5] = ids as Five;
    simulation.kill(n4);
    simulation.kill(n5);
    await put(n1, 1);
    expect(await get(n2)).toBe(1);
    simulation.kill(n3);
    expect(await codeOf(get(n1))).toBe('no-quorum');
  });

  test('says for certain that a write did not happen whose first phase had no quorum', async () => {
    const { ids, simulation, get, put } = await quorumCluster({});
    const [n1, n2, n3, n4, n5] = ids as Five;
    simulation.partition([n1, n2], [n3, n4, n5]);
    expect(await codeOf(put(n1, 1))).toBe('no-quorum');
    simulation.healAll();
    await simulation.run(2000);
    for (const node of ids) expect(await get(node)).toBeNull();
  });

  test('does not say what became of a write that too few replicas confirmed', async () => {
    const options = { 'read-quorum': '2', 'write-quorum': '4' };
    const { ids, simulation, put } = await quorumCluster({ options });
    const [n1, n2, n3, n4, n5] = ids as Five;
    simulation.partition([n1, n2], [n3, n4, n5]);
    expect(await codeOf(put(n1, 1))).toBe('timeout');
  });

  test('keeps all that it acknowledged when the power fails everywhere, and its log short', async () => {
    const options = { 'snapshot-after-entries': '20', 'segment-bytes-max': '1000' };
    const { ids, simulation, get, put } = await quorumCluster({ options });
    const [n1, n2] = ids as Five;
    for (let n = 0; n < 100; n++) await put(n1, n, `key${n % 7}`);
    for (const node of ids) {
      const logs = new FlatFolder(simulation.disk(node))
        .list()
        .filter((name) => name.startsWith('log-'));
      expect(logs.length).toBeLessThan(5);
      simulation.losePower(node);
    }
    simulation.startAll();
    await simulation.run(1000);
    for (let n = 93; n < 100; n++) expect(await get(n2, `key${n % 7}`)).toBe(n);
  });

  test('a node refuses to start from a damaged disk', async () => {
    const { ids, simulation, put } = await quorumCluster({});
    const [n1, n2] = ids as Five;
    for (let n = 0; n < 5; n++) await put(n1, n);
    simulation.kill(n2);
    const folder = new FlatFolder(simulation.disk(n2));
    folder.file(folder.list().find((name) => name.startsWith('log-'))!).flipBit(500);
    simulation.start(n2);
    await simulation.run(1000);
    expect(simulation.isAlive(n2)).toBe(false);
    expect(simulation.trace.at(-1)).toMatchObject({ node: n2, event: 'refused' });
  });

  test('nothing waits in a node any more when its clients have their replies', async () => {
    const { ids, simulation, put } = await quorumCluster({});
    const [n1, , n3, n4, n5] = ids as Five;
    for (const node of [n3, n4, n5]) simulation.kill(node);
    await codeOf(put(n1, 1));
    const status = await simulation.settle(askStatus(simulation.clientEnv(n1), n1, 1000), 2000);
    expect(status).toMatchObject({ role: 'member', generation: 0 });
    for (const { count, max } of Object.values(status.held!))
      expect(count).toBeLessThanOrEqual(max);
  });
});
