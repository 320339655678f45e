/** Each kind of fault on a simulated cluster, with and without anything to hit. */
import { describe, expect, test } from 'vitest';
import { gossip } from '../nodes/gossip/system.ts';
import type { StoreSession } from '../nodes/replicated-log/session.ts';
import type { Env } from '../nodes/sdk/env.ts';
import type { NodeProgram } from '../nodes/sdk/program.ts';
import { simulatedSystems } from '../nodes/simulated-systems.ts';
import { type NodeId, nodeIds } from '../src/core/model/ids.ts';
import type { FaultReport, Nemesis } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { nsPerSecond, sleep } from '../src/core/time.ts';
import { simulatedCluster } from '../test/support/simulated-cluster.ts';
import { withRole } from '../test/support/sole-role.ts';
import { measured } from './measured.ts';
import { nemeses } from './registry.ts';

const nodes = nodeIds(3);
const [n1, n2, n3] = nodes as [NodeId, NodeId, NodeId];
const never = new AbortController().signal;

/** Injects the fault, runs `meanwhile`, heals it, and returns the effect that is recorded. */
async function effectOf(
  plain: Nemesis,
  fault: object,
  cluster: Cluster,
  meanwhile = () => sleep(cluster.clock, nsPerSecond),
): Promise<FaultReport['effect']> {
  const nemesis = measured(plain);
  const value = { target: 'one', order: nodes, ...fault };
  const started = await nemesis.apply({ f: 'start', value }, cluster);
  await meanwhile();
  const healed = await nemesis.heal(cluster);
  return started.effect === 'pending' ? healed.effect : started.effect;
}

const miss = (why: string) => ({ hit: false, why: expect.stringContaining(why) as string });

/** Nodes that serve status requests and probes, and use neither their peers nor their disks. */
function idleCluster(envs = new Map<NodeId, Env>()): Promise<Cluster> {
  const real = simulatedSystems['gossip']!;
  const program: NodeProgram = (env, settings) => {
    envs.set(env.node, env);
    const network = { ...env.network, connect: () => ({ send: () => false, close() {} }) };
    const files = { ...env.files, append: ignored, rename: ignored, syncFile: ignored };
    return real.program({ ...env, network, files }, settings);
  };
  const system = withRole(gossip, { settled: () => true });
  return simulatedCluster({ system }, { system: { ...real, program } });
}

const ignored = (): Promise<void> => Promise.resolve();

async function write(cluster: Cluster): Promise<void> {
  if ((await cluster.nodes.status(n1)) === undefined) return;
  const session = (await cluster.connect({ client: 'c', node: n1, options: {} })) as StoreSession;
  for (let i = 0; i < 10; i++) await session.put('k', i, never).catch(() => {});
  await session.close();
}

describe.each([
  ['partition', { shape: 'halves', mode: 'blackhole' }],
  ['partition', { shape: 'halves', mode: 'disconnect' }],
  ['slow-link', { target: 'peers', kind: 'delay', latencyMs: 50, jitterMs: 0 }],
  ['narrow-link', { target: 'peers', kind: 'limit', kilobytesPerSec: 20 }],
  ['flaky-link', { target: 'peers', kind: 'break', afterBytes: 4000 }],
] as const)('%s %j', (family, fault) => {
  test('hits the traffic of members that talk to each other', async () => {
    await using cluster = await simulatedCluster();
    expect(await effectOf(nemeses[family], fault, cluster)).toEqual({ hit: true });
  });

  test('hits nothing if only probes and status requests reach the members', async () => {
    await using cluster = await idleCluster();
    expect(await effectOf(nemeses[family], fault, cluster)).toEqual(
      miss('the members never connected to each other'),
    );
  });
});

test.each([
  ['disconnect', n1, n3, { hit: true }],
  ['blackhole', n3, n1, { hit: true }],
  ['disconnect', n3, n1, miss('only other links were in use')],
  ['blackhole', n2, n3, miss('only other links were in use')],
])('a one-way %s of n1, during which %s first connects to %s', async (mode, from, to, effect) => {
  const envs = new Map<NodeId, Env>();
  await using cluster = await idleCluster(envs);
  const events = { opened() {}, frame() {}, closed() {} };
  const connect = async () => void envs.get(from)!.network.connect(to, events);
  const fault = { shape: 'one-way', mode };
  expect(await effectOf(nemeses.partition, fault, cluster, connect)).toEqual(effect);
});

describe.each([
  ['power-loss', {}],
  ['kill', { disk: 'empty' }],
  ['disk-damage', {}],
  ['disk-error', { of: 'sync', lasting: false }],
  ['disk-error', { of: 'write', lasting: true }],
  ['disk-full', {}],
  ['slow-disk', { syncMs: 50 }],
] as const)('%s %j', (family, fault) => {
  test('hits a node that writes', async () => {
    await using cluster = await simulatedCluster();
    await write(cluster);
    const effect = await effectOf(nemeses[family], fault, cluster, () => write(cluster));
    expect(effect).toEqual({ hit: true });
  });

  test('hits nothing on a disk that is never written to', async () => {
    await using cluster = await idleCluster();
    expect(await effectOf(nemeses[family], fault, cluster)).toEqual(
      miss('nothing was written to the data folder'),
    );
    expect(await effectOf(nemeses[family], fault, { ...cluster, hasOtherStorage: true })).toEqual({
      ...miss('check that the server keeps its data in `dataFolder`'),
      dataFolderUnused: true,
    });
  });
});

test.each([
  ['disk-error', { of: 'sync', lasting: true }, 'no sync was attempted'],
  ['disk-full', {}, 'no file had to grow'],
  ['slow-disk', { syncMs: 50 }, 'no sync was attempted'],
] as const)(
  '%s hits nothing while the disk is idle, after an earlier hit',
  async (family, fault, why) => {
    await using cluster = await simulatedCluster();
    await effectOf(nemeses[family], fault, cluster, () => write(cluster));
    await sleep(cluster.clock, 5 * nsPerSecond);
    expect(await effectOf(nemeses[family], fault, cluster)).toEqual(miss(why));
  },
);

test('a power loss of a dead node hits nothing, and still reports an unused data folder', async () => {
  await using used = await simulatedCluster();
  await used.nodes.kill(n1);
  expect(await effectOf(nemeses['power-loss'], {}, used)).toEqual(miss('already down'));
  await using idle = await idleCluster();
  await idle.nodes.kill(n1);
  const effect = await effectOf(nemeses['power-loss'], {}, { ...idle, hasOtherStorage: true });
  expect(effect).toMatchObject({ hit: false, dataFolderUnused: true });
});

describe('clock skew', () => {
  const fault = { mode: 'offset', offsetMs: 1000 };

  test('hits a running node, also one that is restarted during the fault', async () => {
    await using cluster = await simulatedCluster();
    expect(await effectOf(nemeses.clock, fault, cluster)).toEqual({ hit: true });
    await cluster.nodes.kill(n1);
    const restart = () => cluster.nodes.restart(n1);
    expect(await effectOf(nemeses.clock, fault, cluster, restart)).toEqual({ hit: true });
  });

  test('hits nothing on a node that stays down', async () => {
    await using cluster = await simulatedCluster();
    await cluster.nodes.kill(n1);
    expect(await effectOf(nemeses.clock, fault, cluster)).toEqual(miss('down or paused'));
  });

  test('is not proved by readings that only repeat the plan', async () => {
    await using cluster = await simulatedCluster();
    const real = cluster.clocks!;
    const read = async (node: NodeId) => ({ ...(await real.read(node)), isPlanned: true as const });
    expect(await effectOf(nemeses.clock, fault, { ...cluster, clocks: { ...real, read } })).toEqual(
      miss('the clock of n1 did not change'),
    );
  });
});

test('a fault whose effect cannot be read does not count, and is healed', async () => {
  await using cluster = await simulatedCluster();
  const disks = { ...cluster.disks!, activity: () => Promise.reject(new Error('no disk')) };
  expect(await effectOf(nemeses['power-loss'], {}, { ...cluster, disks })).toEqual(miss('no disk'));
  expect(await cluster.nodes.state(n1)).toBe('running');
});
