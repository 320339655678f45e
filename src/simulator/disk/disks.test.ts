import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { replicatedLog } from '../../../nodes/replicated-log/system.ts';
import { simulatedCluster } from '../../../test/support/simulated-cluster.ts';
import { nodeIds, type NodeId } from '../../core/model/ids.ts';
import type { Disks } from '../../core/seams/host-faults.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import { settle } from '../../run/phases/settle.ts';

const [n1] = nodeIds(1) as [NodeId];
/** The reading of a disk without faults. */
const sound = { syncMs: 0.3, usualSyncMs: 0.3, errors: null, isFull: false, damage: [] };
const never = new AbortController().signal;

let cluster: Cluster;
let disks: Disks;
beforeEach(async () => {
  cluster = await simulatedCluster();
  disks = cluster.disks!;
});
afterEach(() => cluster[Symbol.asyncDispose]());

describe('the disks of simulated nodes', () => {
  test('sync at the injected speed, and at their normal speed once healed', async () => {
    await disks.slow(n1, 250);
    expect(await disks.read(n1)).toEqual({ ...sound, syncMs: 250 });
    await disks.heal(n1);
    expect(await disks.read(n1)).toEqual(sound);
  });

  test('are damaged while their node is dead', async () => {
    expect(await disks.damage(n1)).toMatch(/^bit \d+ of \w+/);
    expect(await cluster.nodes.state(n1)).toBe('dead');
  });

  test('end their node in a power failure, which is not an unexpected exit', async () => {
    const exits: string[] = [];
    cluster.nodes.onUnexpectedExit((node, how) => exits.push(`${node}: ${how}`));
    expect(await disks.losePower(n1)).toMatchObject({ bytesLost: expect.any(Number) as number });
    expect(await cluster.nodes.state(n1)).toBe('dead');
    await cluster.nodes.restart(n1);
    await settle(cluster, replicatedLog, 10_000, never);
    expect(exits).toEqual([]);
  });

  test('lose power while their node is being restarted, and the node can be started again', async () => {
    await cluster.nodes.kill(n1);
    const restarting = cluster.nodes.restart(n1).catch(() => {});
    await disks.losePower(n1);
    await restarting;
    expect(await cluster.nodes.state(n1)).toBe('dead');
    await cluster.nodes.restart(n1);
    expect(await cluster.nodes.state(n1)).toBe('running');
  });
});
