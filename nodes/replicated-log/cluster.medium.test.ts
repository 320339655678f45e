import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { SessionError } from '../../src/core/model/error-registry.ts';
import { FlatFolder } from '../../src/runtimes/disks/model/flat-folder.ts';
import { LogCluster } from './log-cluster.fixture.ts';
import type { RegisterSession } from '../../workloads/register-calls.ts';

const never = new AbortController().signal;

async function clusterOf(nodes: number, options: Record<string, string> = {}, seed = 1) {
  const cluster = new LogCluster({ nodes, seed, options });
  const leader = await cluster.elect();
  await cluster.simulation.run(200);
  return { cluster, simulation: cluster.simulation, leader };
}

const put = (cluster: LogCluster, session: RegisterSession, value: number) =>
  cluster.call((signal) => session.put('key', value, signal));
const get = (cluster: LogCluster, session: RegisterSession) =>
  cluster.call((signal) => session.get('key', signal));

const codeOf = async (call: Promise<unknown>): Promise<string> => {
  try {
    await call;
    return 'ok';
  } catch (error) {
    return (error as SessionError).code;
  }
};

describe('elections', () => {
  test.each([1, 2, 3, 5, 7])('%i nodes elect one leader, and all know it', async (nodes) => {
    const { cluster, simulation } = await clusterOf(nodes);
    await simulation.run(10_000);
    expect(cluster.events('leader-elected').length).toBe(1);
    const session = await cluster.session(cluster.ids.at(-1)!);
    await put(cluster, session, 1);
    expect(await get(cluster, session)).toBe(1);
  });

  test('a dead leader is replaced within two seconds, in a newer generation', async () => {
    const { cluster, simulation, leader } = await clusterOf(5);
    const { generation } = cluster.events('leader-elected')[0]!;
    simulation.kill(leader);
    const next = await cluster.elect(2000);
    expect(next).not.toBe(leader);
    expect(cluster.events('leader-elected').at(-1)!.generation).toBeGreaterThan(generation);
  });

  test('the phi-accrual detector notices a dead leader as well', async () => {
    const { cluster, simulation, leader } = await clusterOf(5, { 'suspect-at-phi': '8' });
    await simulation.run(20_000);
    expect(cluster.events('node-suspected')).toEqual([]);
    simulation.kill(leader);
    expect(await cluster.elect(2000)).not.toBe(leader);
  });

  test('without a majority no leader is elected', async () => {
    const { cluster, simulation, leader } = await clusterOf(5);
    for (const node of cluster.others(leader).slice(0, 2)) simulation.kill(node);
    simulation.kill(leader);
    await simulation.run(10_000);
    expect(cluster.events('leader-elected').length).toBe(1);
  });

  test('a node that comes back after a partition does not depose the leader', async () => {
    const { cluster, simulation, leader } = await clusterOf(5);
    const [away] = cluster.others(leader) as [NodeId];
    simulation.partition([away], cluster.others(away));
    await simulation.run(10_000);
    simulation.healAll();
    await simulation.run(5000);
    expect(cluster.events('leader-elected').length).toBe(1);
    expect(cluster.events('leader-stepped-down')).toEqual([]);
    const session = await cluster.session(away);
    await put(cluster, session, 1);
  });

  test('a leader without replies steps down within an election timeout', async () => {
    const { cluster, simulation, leader } = await clusterOf(5);
    for (const other of cluster.others(leader)) simulation.network.cut(other, leader);
    await simulation.run(1100);
    expect(cluster.events('leader-stepped-down').map(({ node }) => node)).toEqual([leader]);
  });

  test('a leader with a slow disk still sends heartbeats, and is not taken for dead', async () => {
    const { cluster, simulation, leader } = await clusterOf(3);
    for (const node of cluster.ids) simulation.disk(node).syncMs = 700;
    const session = await cluster.session(leader);
    for (let n = 0; n < 10; n++) await put(cluster, session, n);
    await simulation.run(5000);
    expect(cluster.leader()).toBe(leader);
    expect(cluster.events('node-suspected')).toEqual([]);
  });
});

describe('what was acknowledged', () => {
  test('is read at every node', async () => {
    const { cluster } = await clusterOf(5);
    await put(cluster, await cluster.session(cluster.ids[0]!), 1);
    for (const id of cluster.ids) expect(await get(cluster, await cluster.session(id))).toBe(1);
  });

  test('survives any minority, the leader included', async () => {
    const { cluster, simulation, leader } = await clusterOf(5);
    const [a, ...rest] = cluster.others(leader) as [NodeId, ...NodeId[]];
    await put(cluster, await cluster.session(a), 1);
    simulation.kill(leader);
    simulation.kill(a);
    await cluster.elect();
    await simulation.run(500);
    expect(await get(cluster, await cluster.session(rest[0]!))).toBe(1);
  });

  test('survives a power failure of all nodes at once', async () => {
    const { cluster, simulation, leader } = await clusterOf(3);
    const session = await cluster.session(leader);
    for (let n = 0; n <= 20; n++) await put(cluster, session, n);
    for (const id of cluster.ids) simulation.losePower(id);
    simulation.startAll();
    await simulation.run(10);
    const next = await cluster.elect();
    await simulation.run(500);
    expect(await get(cluster, await cluster.session(next))).toBe(20);
  });
});

describe('a leader that is cut off', () => {
  /**
   * A cluster whose leader is isolated; sessions with it and with the majority, which has a new
   * leader.
   */
  async function split() {
    const { cluster, simulation, leader } = await clusterOf(5, { 'request-expiry-ms': '5000' });
    const old = await cluster.session(leader);
    const others = cluster.others(leader);
    const session = await cluster.session(others[0]!);
    await put(cluster, old, 1);
    simulation.partition([leader], others);
    return { cluster, simulation, leader, old, session };
  }

  test('never returns a value that the others have overwritten', async () => {
    const { cluster, simulation, old, session } = await split();
    await cluster.simulation.run(2000);
    await put(cluster, session, 2);
    expect(await codeOf(get(cluster, old))).toBe('no-leader');
    simulation.healAll();
    await simulation.run(1000);
    expect(await get(cluster, old)).toBe(2);
  });

  test('definitely refuses a read that arrived before it stepped down', async () => {
    const { cluster, old } = await split();
    expect(await codeOf(get(cluster, old))).toBe('not-leader');
  });

  test('leaves a write that arrived before it stepped down unknown', async () => {
    const { cluster, old } = await split();
    expect(await codeOf(put(cluster, old, 2))).toBe('timeout');
  });

  test('sends such a write to the next leader after healing', async () => {
    const { cluster, simulation, old, session } = await split();
    const writing = codeOf(old.put('key', 2, never));
    await simulation.run(3000);
    simulation.healAll();
    expect(await simulation.settle(writing, 3000)).toBe('ok');
    expect(await get(cluster, session)).toBe(2);
  });

  test('has its uncommitted entries replaced by the next leader', async () => {
    const { cluster, simulation, leader, old, session } = await split();
    const abort = new AbortController();
    old.put('other', 2, abort.signal).catch(() => {});
    await simulation.run(2000);
    await put(cluster, session, 3);
    simulation.healAll();
    await simulation.run(1000);
    expect(cluster.events('suffix-cut').map(({ node }) => node)).toEqual([leader]);
  });
});

describe('a request', () => {
  test('at a follower without a leader definitely did not happen', async () => {
    const { cluster, simulation, leader } = await clusterOf(3);
    const [follower] = cluster.others(leader) as [NodeId];
    const session = await cluster.session(follower);
    simulation.partition([follower], cluster.others(follower));
    await simulation.run(2000);
    expect(await codeOf(put(cluster, session, 1))).toBe('no-leader');
  });

  test('that was forwarded to a lost leader may have happened', async () => {
    const { cluster, simulation, leader } = await clusterOf(3);
    const [follower] = cluster.others(leader) as [NodeId];
    const session = await cluster.session(follower);
    simulation.partition([follower], cluster.others(follower));
    expect(await codeOf(put(cluster, session, 1))).toBe('timeout');
  });

  test('whose reply is lost with the leader is executed once', async () => {
    const { cluster, simulation, leader } = await clusterOf(5);
    const [follower, ...rest] = cluster.others(leader) as [NodeId, ...NodeId[]];
    const session = await cluster.session(follower);
    await put(cluster, session, 1);
    simulation.network.cut(leader, follower);
    const swapping = cluster.simulation.settle(
      session['compare-and-set']('key', 1, 2, never),
      5000,
    );
    await simulation.run(100);
    simulation.kill(leader);
    expect(await swapping).toBe(true);
    expect(await get(cluster, await cluster.session(rest[0]!))).toBe(2);
  });

  test('that is malformed is refused, and the connection stays usable', async () => {
    const { cluster, leader } = await clusterOf(1);
    const session = await cluster.session(leader);
    const tooLong = cluster.call((signal) => session.put('k'.repeat(2000), 1, signal));
    expect(await codeOf(tooLong)).toBe('bad-request');
    await put(cluster, session, 1);
  });
});

describe('limits', () => {
  /**
   * Sends puts from this many concurrent clients to the leader; returns how often each code
   * occurred.
   */
  async function flood(options: Record<string, string>, clients: number) {
    const { cluster, leader, simulation } = await clusterOf(3, options);
    const sessions = [];
    for (let n = 0; n < clients; n++) sessions.push(await cluster.session(leader));
    const calls = sessions.map((session, n) => codeOf(session.put(`key ${n}`, n, never)));
    const codes = await simulation.settle(Promise.all(calls), 10_000);
    const count = (code: string): number => codes.filter((each) => each === code).length;
    const reader = await cluster.session(leader);
    let written = 0;
    for (let n = 0; n < clients; n++)
      if ((await simulation.settle(reader.get(`key ${n}`, never), 10_000)) !== null) written++;
    return { count, written };
  }

  test('a full queue refuses requests, and they never take effect', async () => {
    const { count, written } = await flood({ 'queued-requests-max': '4' }, 40);
    expect(count('queue-full')).toBeGreaterThan(0);
    expect(count('ok') + count('queue-full')).toBe(40);
    expect(written).toBe(count('ok'));
  });

  test('a full log refuses requests, and they never take effect', async () => {
    const { count, written } = await flood({ 'log-entries-max': '100' }, 200);
    expect(count('log-full')).toBeGreaterThan(0);
    expect(count('ok') + count('log-full')).toBe(200);
    expect(written).toBe(count('ok'));
  });

  test('a full waiting list refuses requests, and they never take effect', async () => {
    const { count, written } = await flood({ 'waiting-requests-max': '5' }, 20);
    expect(count('too-many-waiting')).toBeGreaterThan(0);
    expect(written).toBe(count('ok'));
  });
});

describe('a disk that cannot be trusted', () => {
  test.each(['log-0000000001', 'generation'])('keeps the node from starting: %s', async (file) => {
    const { cluster, simulation, leader } = await clusterOf(3);
    const session = await cluster.session(leader);
    for (let n = 0; n < 5; n++) await put(cluster, session, n);
    const [victim] = cluster.others(leader) as [NodeId];
    simulation.kill(victim);
    new FlatFolder(simulation.disk(victim)).file(file).flipBit(8 * 3);
    simulation.start(victim);
    await simulation.run(100);
    expect(simulation.isAlive(victim)).toBe(false);
    expect(cluster.events('refused')).toMatchObject([{ node: victim }]);
    await put(cluster, session, 9);
  });
});

test('the same seed gives the same trace, another seed another', async () => {
  const traceOf = async (seed: number) => {
    const { cluster, simulation, leader } = await clusterOf(3, {}, seed);
    simulation.kill(leader);
    await cluster.elect();
    return JSON.stringify(simulation.trace);
  };
  const one = await traceOf(1);
  const again = await traceOf(1);
  const other = await traceOf(2);
  expect(again).toBe(one);
  expect(other).not.toBe(one);
});
