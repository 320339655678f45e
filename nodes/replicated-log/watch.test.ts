import { describe, expect, test } from 'vitest';
import { simulatedNode } from '../../src/simulator/simulated-node.fixture.ts';
import { serveWatch } from '../patterns/state-watch/serve-watch.ts';
import { stateWatch } from '../patterns/state-watch/state-watch.ts';
import { watchClient } from '../patterns/state-watch/watch-client.ts';
import { logIndex } from '../patterns/write-ahead-log/entry.ts';
import { encodeFrame } from '../sdk/frames.ts';
import { openRequestSession } from '../kit/session.ts';
import { LogCluster } from './log-cluster.fixture.ts';
import type { StoreCall } from './messages.ts';
import { keyLengthMax, valueLengthMax } from '../kit/values.ts';

async function clusterWithEvents(options: Readonly<Record<string, string>> = {}) {
  const cluster = new LogCluster({ nodes: 3, seed: 3, options });
  const leader = await cluster.elect();
  const [home, other] = cluster.others(leader);
  const writer = await cluster.session(leader);
  const write = (value: number) =>
    cluster.call((signal) => writer['write-key']('a', value, signal));
  const revisions = [await write(1), await write(2), await write(3)];
  // Followers learn of the last commit with the next heartbeat.
  await cluster.simulation.run(500);
  return { cluster, home: home!, other: other!, write, revisions };
}

describe('watches of the replicated log', () => {
  test('a client that resumes on another node misses nothing and sees nothing twice', async () => {
    const { cluster, home, other, write, revisions } = await clusterWithEvents();
    const before = await cluster.session(home);
    const seen = await cluster.call((signal) => before['read-events'](0, signal));
    expect(seen).toEqual(revisions.map((revision, at) => [revision, 'a', at + 1]));
    cluster.simulation.kill(home);
    const missed = await write(4);
    const after = await cluster.session(other);
    const next = revisions.at(-1)! + 1;
    expect(await cluster.call((signal) => after['read-events'](next, signal))).toEqual([
      [missed, 'a', 4],
    ]);
  });

  test('a client that has read all keys goes on from there, and misses nothing', async () => {
    const { cluster, home, write, revisions } = await clusterWithEvents();
    const { simulation } = cluster;
    const session = openRequestSession<StoreCall>(simulation.clientEnv(home), 'c');
    const { request } = await simulation.settle(session, 1000);
    const getAll = (key: string) =>
      cluster.call((signal) => request({ call: 'get-all', key }, signal));
    expect(await getAll('a')).toEqual({ revision: revisions.at(-1), values: [['a', 3]] });
    expect(await getAll('b')).toEqual({ revision: revisions.at(-1), values: [] });
    const missed = await write(4);
    const watching = await cluster.session(home);
    const next = revisions.at(-1)! + 1;
    expect(await cluster.call((signal) => watching['read-events'](next, signal))).toEqual([
      [missed, 'a', 4],
    ]);
  });

  test('events that are no longer kept are refused by name', async () => {
    const { cluster, home } = await clusterWithEvents({ 'watch-events-max': '1' });
    const session = await cluster.session(home);
    await expect(cluster.call((signal) => session['read-events'](0, signal))).rejects.toMatchObject(
      { code: 'revision-compacted' },
    );
  });

  test('a watch whose node is gone leaves no timer behind', async () => {
    const { simulation, ids } = new LogCluster({ nodes: 1, seed: 1 });
    simulation.kill(ids[0]!);
    const env = simulation.clientEnv(ids[0]!);
    let timers = 0;
    const after: typeof env.after = (...args) => {
      timers++;
      return env.after(...args);
    };
    const watch = watchClient({ ...env, after }, { match: 'prefix', key: '' });
    const read = watch.read(0, new AbortController().signal);
    await expect(simulation.settle(read, 5000)).rejects.toMatchObject({ code: 'connection-lost' });
    await simulation.run(5000);
    expect(timers).toBe(1);
  });

  test('the events of a watch fit into frames, however large the values are', () => {
    const watch = stateWatch(simulatedNode().env(), { eventsMax: 100 });
    // JSON needs six bytes for each of these characters.
    const key = '\0'.repeat(keyLengthMax);
    const value = '\0'.repeat(valueLengthMax);
    for (let revision = 1; revision <= 30; revision++)
      watch.changed([logIndex(revision), key, value]);
    let frames = 0;
    const send = (frame: Parameters<typeof encodeFrame>[0]): boolean =>
      encodeFrame(frame).length > 0 && ++frames > 0;
    const asked = { kind: 'watch', match: 'prefix', key: '', from: 0 };
    serveWatch({ send, close: () => {} }, asked, watch);
    expect(frames).toBe(4);
  });
});
