import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  simulatedCluster,
  type SimulatedCluster,
} from '../../../test/support/simulated-cluster.ts';
import { nodeIds, type NodeId } from '../../core/model/ids.ts';
import type { Clocks } from '../../core/seams/host-faults.ts';
import { nsPerMs, sleep } from '../../core/time.ts';

const [n1, n2] = nodeIds(2) as [NodeId, NodeId];

let cluster: SimulatedCluster;
let clocks: Clocks;
beforeEach(async () => {
  cluster = await simulatedCluster();
  clocks = cluster.clocks!;
});
afterEach(() => cluster[Symbol.asyncDispose]());

const sleepMs = (ms: number) => sleep(cluster.clock, ms * nsPerMs);

/** How far the node's wall clock is ahead of the correct time. */
async function aheadMs(node: NodeId): Promise<number> {
  const { wallMs, trueMs } = await clocks.read(node);
  return wallMs - trueMs;
}

describe('the clocks of simulated nodes', () => {
  test('get an offset on one node alone', async () => {
    await clocks.offset(n1, -1500);
    expect(await aheadMs(n1)).toBeCloseTo(-1500, 2);
    expect(await aheadMs(n2)).toBeCloseTo(0, 2);
    await clocks.heal(n1);
    expect(await aheadMs(n1)).toBeCloseTo(0, 2);
  });

  test('drift together, wall clock and monotonic clock', async () => {
    const before = await clocks.read(n1);
    await clocks.drift(n1, 0.8);
    await sleepMs(1000);
    const after = await clocks.read(n1);
    expect(after.trueMs - before.trueMs).toBeCloseTo(1000, 2);
    expect(after.monotonicMs! - before.monotonicMs!).toBeCloseTo(800, 2);
    expect(await aheadMs(n1)).toBeCloseTo(-200, 2);
  });

  test('jump ahead and back again in a strobe', async () => {
    await clocks.strobe(n1, 700, 100);
    expect(await aheadMs(n1)).toBeCloseTo(700, 2);
    await sleepMs(150);
    expect(await aheadMs(n1)).toBeCloseTo(0, 2);
  });

  test('keep their offset when the node is restarted', async () => {
    await clocks.offset(n1, 5000);
    await cluster.nodes.kill(n1);
    expect(await aheadMs(n1)).toBeCloseTo(5000, 2);
    await cluster.nodes.restart(n1);
    expect(await aheadMs(n1)).toBeCloseTo(5000, 2);
  });

  test('cause no election when wall clocks jump by minutes: no timeout depends on them', async () => {
    const elections = () => cluster.events.filter(({ event }) => event === 'leader-elected').length;
    const before = elections();
    for (const node of cluster.nodes.ids) await clocks.strobe(node, 300_000, 20);
    await sleepMs(10_000);
    expect(elections()).toBe(before);
  });
});
