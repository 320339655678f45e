import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { replicatedLog } from '../nodes/replicated-log/system.ts';
import { nodeIds } from '../src/core/model/ids.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { settle } from '../src/run/phases/settle.ts';
import type { RegisterSession } from '../workloads/register-calls.ts';
import { simulatedCluster } from '../test/support/simulated-cluster.ts';
import { diskDamage } from './disk-damage.ts';
import { diskError } from './disk-error.ts';
import { diskFull } from './disk-full.ts';
import { kill } from './kill.ts';

const nodes = nodeIds(3);
const never = new AbortController().signal;
const start = (target: string, fault: object = {}) => ({
  f: 'start',
  value: { target, order: nodes, ...fault },
});

let cluster: Cluster;
let exits: string[];
beforeEach(async () => {
  cluster = await simulatedCluster();
  exits = [];
  cluster.nodes.onUnexpectedExit((node, how) => exits.push(`${node}: ${how}`));
  await write(5);
});
afterEach(() => cluster[Symbol.asyncDispose]());

async function write(times: number): Promise<void> {
  const identity = { client: `c${times}`, node: nodes[0]!, options: {} };
  const session = (await cluster.connect(identity)) as RegisterSession;
  for (let value = 1; value <= times; value++) await session.put('key', value, never);
}

const isBack = async () => (await settle(cluster, replicatedLog, 30, never)) === undefined;

describe('a damaged disk', () => {
  test('is refused by its node, which is no unexpected exit, and repaired by healing', async () => {
    expect(await diskDamage.apply(start('all'), cluster)).toMatchObject({
      outcome: 'installed',
      evidence: { struck: { n1: expect.stringMatching(/^bit \d+ of /) as string }, failures: [] },
    });
    expect(await diskDamage.heal(cluster)).toMatchObject({
      outcome: 'installed',
      evidence: { after: { n1: { state: 'running', damage: [] } } },
    });
    expect(await isBack()).toBe(true);
    expect(exits).toEqual([]);
  });

  test('is repaired while another nemesis restarts the node', async () => {
    await diskDamage.apply(start('all'), cluster);
    await Promise.all([kill.heal(cluster), diskDamage.heal(cluster)]);
    expect(await isBack()).toBe(true);
    expect(exits).toEqual([]);
  });
});

describe('a failing disk', () => {
  test.each(['sync', 'write'])('ends its node at the next %s, until it is healed', async (of) => {
    const fault = start('one', { of, lasting: true });
    expect(await diskError.apply(fault, cluster)).toMatchObject({ outcome: 'installed' });
    const writing = write(3).catch(() => {});
    while ((await cluster.nodes.state(nodes[0]!)) !== 'dead') await cluster.nodes.status(nodes[1]!);
    await cluster.nodes.restart(nodes[0]!);
    expect(await cluster.nodes.state(nodes[0]!)).toBe('dead');
    expect(await diskError.heal(cluster)).toMatchObject({
      outcome: 'installed',
      evidence: { after: { n1: { state: 'running', errors: null } } },
    });
    await writing;
    expect(await isBack()).toBe(true);
    expect(exits).toEqual([]);
  });

  test('that is sound is left alone', async () => {
    expect(await diskError.heal(cluster)).toMatchObject({ outcome: 'installed' });
    expect(exits).toEqual([]);
  });
});

describe('a full disk', () => {
  test('ends its node at the next write, until there is space again', async () => {
    expect(await diskFull.apply(start('one'), cluster)).toMatchObject({ outcome: 'installed' });
    const writing = write(3).catch(() => {});
    while ((await cluster.nodes.state(nodes[0]!)) !== 'dead') await cluster.nodes.status(nodes[1]!);
    expect(await diskFull.heal(cluster)).toMatchObject({
      outcome: 'installed',
      evidence: { after: { n1: { state: 'running', isFull: false } } },
    });
    await writing;
    expect(await isBack()).toBe(true);
    expect(exits).toEqual([]);
  });

  test('leaves a node alone that has written nothing', async () => {
    await diskFull.apply(start('one'), cluster);
    expect(await cluster.nodes.state(nodes[0]!)).toBe('running');
    expect(await diskFull.heal(cluster)).toMatchObject({ outcome: 'installed' });
    expect(exits).toEqual([]);
  });
});
