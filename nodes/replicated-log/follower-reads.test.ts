import { expect, test } from 'vitest';
import { simulatedNode } from '../../src/simulator/simulated-node.fixture.ts';
import { followerReads } from '../patterns/follower-reads/follower-reads.ts';
import { generation } from '../patterns/generation-clock/generation.ts';
import { logIndex } from '../patterns/write-ahead-log/entry.ts';
import { logOptions } from '../patterns/write-ahead-log/log.fixture.ts';
import { openWriteAheadLog } from '../patterns/write-ahead-log/write-ahead-log.ts';
import { localReads } from './local-reads.ts';
import { LogCluster } from './log-cluster.fixture.ts';
import type { Command } from './messages.ts';
import { readOptions } from './options.ts';

const options = { reads: 'follower' };

test('a client that moves from node to node reads its own writes, and a follower without a leader serves reads', async () => {
  const cluster = new LogCluster({ nodes: 3, seed: 5, options });
  const leader = await cluster.elect();
  const [home] = cluster.others(leader);
  const session = await cluster.session(leader);
  for (let value = 1; value <= 10; value++) {
    await cluster.call((signal) => session.put('a', value, signal));
    expect(await cluster.call((signal) => session.get('a', signal))).toBe(value);
  }
  await cluster.simulation.run(500);
  const alone = await cluster.session(home!);
  for (const other of cluster.others(home!)) cluster.simulation.kill(other);
  expect(await cluster.call((signal) => alone.get('a', signal))).toBe(10);
});

test('with a limit on their age, reads stop when a follower is alone', async () => {
  const cluster = new LogCluster({
    nodes: 3,
    seed: 5,
    options: { ...options, 'read-stale-ms-max': '500' },
  });
  const leader = await cluster.elect();
  const [home] = cluster.others(leader);
  const alone = await cluster.session(home!);
  await cluster.call((signal) => alone.put('a', 1, signal));
  expect(await cluster.call((signal) => alone.get('a', signal))).toBe(1);
  for (const other of cluster.others(home!)) cluster.simulation.kill(other);
  await cluster.simulation.run(500);
  await expect(cluster.call((signal) => alone.get('a', signal))).rejects.toMatchObject({
    name: 'SessionError',
  });
});

test('a node that shows uncommitted values serves reads while a snapshot replaces its log', async () => {
  const node = simulatedNode();
  const log = await node.settle(openWriteAheadLog<Command>(node.env(), logOptions));
  await node.settle(log.restartAfter({ index: logIndex(9), generation: generation(1) }));
  const answers: unknown[] = [];
  const reads = followerReads(node.env(), { expiryMs: 100, waitingMax: 1 });
  reads.applied(logIndex(3));
  const serve = localReads(node.env(), readOptions({}), {
    followerReads: reads,
    visible: (_, { logged }) => logged(),
    store: { get: () => 'committed' },
    log,
    committed: { mark: logIndex(3) },
    otherwise: () => {},
  });
  serve({ client: 'c', number: 1, call: 'get', key: 'a', seen: 3 }, (reply) => answers.push(reply));
  expect(answers).toEqual([{ ok: true, value: 'committed', at: 3 }]);
});
