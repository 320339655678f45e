import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../src/core/model/ids.ts';
import { traceOf } from '../../src/core/model/trace.ts';
import { FlatFolder } from '../../src/runtimes/disks/model/flat-folder.ts';
import {
  discardedEntriesAreCovered,
  snapshotsAgree,
} from '../patterns/low-water-mark/invariants.ts';
import { openRequestSession } from '../kit/session.ts';
import type { StoreCall } from './messages.ts';
import { LogCluster } from './log-cluster.fixture.ts';

const options = {
  'segment-bytes-max': '1000',
  'snapshot-after-entries': '20',
  'entries-kept-below-snapshot': '5',
};

async function clusterOf(seed = 1) {
  const cluster = new LogCluster({ nodes: 3, seed, options });
  const leader = await cluster.elect();
  const put = async (count: number): Promise<void> => {
    const session = await cluster.session(cluster.leader()!);
    for (let n = 1; n <= count; n++)
      await cluster.call((signal) => session.put(`key${n % 7}`, n, signal));
  };
  const get = async (node: NodeId, key: string) => {
    const session = await cluster.session(node);
    return cluster.call((signal) => session.get(key, signal));
  };
  return { cluster, simulation: cluster.simulation, leader, put, get };
}

const filesOf = (cluster: LogCluster, node: NodeId): number =>
  new FlatFolder(cluster.simulation.disk(node)).list().filter((name) => name.startsWith('log-'))
    .length;

describe('snapshots', () => {
  test('keep the log short on every node, and have the same state everywhere', async () => {
    const { cluster, put } = await clusterOf();
    await put(200);
    for (const id of cluster.ids) expect(filesOf(cluster, id)).toBeLessThan(8);
    const trace = traceOf(cluster.simulation.trace);
    expect(discardedEntriesAreCovered.check(trace).kind).toBe('held');
    expect(snapshotsAgree.check(trace).summary).toBe(
      'snapshots at 10 indexes, the same on every node',
    );
  });

  test('bring a node back whose log was discarded, with all that was acknowledged', async () => {
    const { cluster, simulation, put, get } = await clusterOf();
    await put(104);
    for (const id of cluster.ids) simulation.losePower(id);
    simulation.startAll();
    await simulation.run(10);
    const next = await cluster.elect();
    await simulation.run(200);
    expect(await get(next, 'key6')).toBe(104);
    expect(await get(next, 'key0')).toBe(98);
  });

  test('reach a follower that was away for longer than the log goes back', async () => {
    const { cluster, simulation, leader, put, get } = await clusterOf();
    const [away, other] = cluster.others(leader) as [NodeId, NodeId];
    await put(10);
    simulation.kill(away);
    await put(104);
    simulation.start(away);
    await simulation.run(3000);
    expect(new Set(cluster.events('snapshot-installed').map(({ node }) => node))).toEqual(
      new Set([away]),
    );
    // Now it must lead, or form a quorum with the state it has.
    simulation.kill(other);
    await put(20);
    simulation.kill(leader);
    simulation.start(other);
    await cluster.elect();
    await simulation.run(500);
    expect(await get(away, 'key6')).toBe(20);
  });

  test('reach a follower whose log ends before that of a new leader begins', async () => {
    const { cluster, simulation, leader, put } = await clusterOf();
    const [away, other] = cluster.others(leader) as [NodeId, NodeId];
    await put(10);
    simulation.kill(away);
    await put(104);
    simulation.kill(leader);
    simulation.start(away);
    await simulation.run(3000);
    expect(cluster.leader()).toBe(other);
    expect(cluster.events('snapshot-installed').map(({ node }) => node)).toEqual([away]);
  });

  test('release the reads that waited for their entries', async () => {
    const { cluster, simulation, leader, put } = await clusterOf();
    const [away] = cluster.others(leader) as [NodeId];
    simulation.kill(away);
    // With the leader's own first entry, the snapshot at entry 100 includes everything.
    await put(99);
    simulation.start(away);
    await simulation.run(10);
    const session = await simulation.settle(
      openRequestSession<StoreCall>(simulation.clientEnv(away), 'c'),
      5000,
    );
    const read = cluster.call((signal) =>
      session.request({ call: 'get', key: 'key1', seen: 100 }, signal),
    );
    expect(await read).toBe(99);
    expect(cluster.events('snapshot-installed')).toMatchObject([{ node: away, index: 100 }]);
  });

  test('are not sent to a follower that the log still reaches', async () => {
    const { cluster, simulation, leader, put } = await clusterOf();
    const [away] = cluster.others(leader) as [NodeId];
    await put(10);
    simulation.kill(away);
    await put(5);
    simulation.start(away);
    await simulation.run(3000);
    expect(cluster.events('snapshot-installed')).toEqual([]);
  });
});
