import { describe, expect, test } from 'vitest';
import { LogCluster } from './log-cluster.fixture.ts';
import { openSession } from './session.ts';

describe('locks of the replicated log', () => {
  test('a lock whose client is gone is free after its time, and not while the client lives', async () => {
    const cluster = new LogCluster({ nodes: 3, seed: 1 });
    const leader = await cluster.elect();
    const one = await cluster.session(leader);
    const other = await cluster.session(leader);
    const token = await cluster.call((signal) => one.lock('a', signal));
    await cluster.simulation.run(10_000);
    expect(await cluster.call((signal) => other.lock('a', signal))).toBe(false);
    await one.close();
    await cluster.simulation.run(3000);
    const next = await cluster.call((signal) => other.lock('a', signal));
    expect(next).toBeGreaterThan(token as number);
    const write = (with_: unknown) =>
      cluster.call((signal) => other['write-with-token']('a', with_ as number, signal));
    expect([await write(next), await write(token)]).toEqual([true, false]);
  });

  test('a lock outlives the leader that granted it', async () => {
    const cluster = new LogCluster({ nodes: 3, seed: 2 });
    const leader = await cluster.elect();
    const [home] = cluster.others(leader);
    const one = await cluster.session(home!);
    const other = await cluster.session(home!);
    await cluster.call((signal) => one.lock('a', signal));
    await cluster.simulation.run(5000);
    cluster.simulation.kill(leader);
    await cluster.elect();
    expect(await cluster.call((signal) => other.lock('a', signal))).toBe(false);
    await cluster.simulation.run(5000);
    expect(await cluster.call((signal) => one.unlock('a', signal))).toBeUndefined();
    expect(await cluster.call((signal) => other.lock('a', signal))).toBeGreaterThan(0);
  });

  test('renewals that waited for a node which hangs go on over one connection', async () => {
    const { simulation, ...cluster } = await clusterOfOne();
    const env = simulation.clientEnv(cluster.node);
    let dialled = 0;
    const dial: typeof env.dial = (events) => {
      dialled++;
      return env.dial(events);
    };
    const session = await simulation.settle(openSession({ ...env, dial }, 'c1'), 5000);
    await simulation.settle(session.lock('a', new AbortController().signal), 5000);
    simulation.pause(cluster.node);
    await simulation.run(2900);
    simulation.resume(cluster.node);
    await simulation.run(5000);
    expect(dialled).toBe(3);
  });
});

async function clusterOfOne() {
  const cluster = new LogCluster({ nodes: 1, seed: 1 });
  return { simulation: cluster.simulation, node: await cluster.elect() };
}
