import { describe, expect, test } from 'vitest';
import {
  simulatedNode,
  type SimulatedNode,
} from '../../../src/simulator/simulated-node.fixture.ts';
import { hybridClock, timesPerMs } from '../hybrid-clock/hybrid-clock.ts';
import { clockBoundWaitBugs } from './bugs.ts';
import { clockBoundWait, type MakeClockBoundWait } from './clock-bound-wait.ts';

const errorMsMax = 100;

/** A node whose clock is right but whose stated error is `errorMs`. */
async function waitsAt(
  node: SimulatedNode,
  errorMs: number,
  part: MakeClockBoundWait = clockBoundWait,
) {
  const env = node.env();
  const clock = await node.settle(hybridClock(env, 0, () => Promise.resolve()));
  const interval = () => ({
    earliestMs: env.wallNow() - errorMs,
    latestMs: env.wallNow() + errorMs,
  });
  return { env, clock, waits: part(env, { clock, uncertain: { interval }, errorMsMax }) };
}

/** How long a node with an error of 50 ms waits before it reveals a time that is this far ahead. */
async function waitedMs(
  aheadMs: number,
  what: 'beforeCommit' | 'beforeRead',
  part?: MakeClockBoundWait,
): Promise<number> {
  const node = simulatedNode();
  const { env, waits } = await waitsAt(node, 50, part);
  const since = env.monotonicNow();
  const time = (env.wallNow() + aheadMs) * timesPerMs;
  const toldAt = new Promise<number>((resolve) =>
    waits[what](time, () => resolve(env.monotonicNow())),
  );
  return (await node.settle(toldAt)) - since;
}

describe('clock-bound wait', () => {
  test('begins with a time that is over on no clock', async () => {
    const node = simulatedNode();
    const { env, clock, waits } = await waitsAt(node, 50);
    const latest = (env.wallNow() + 50) * timesPerMs;
    await node.settle(waits.begin());
    expect(clock.tick()).toBeGreaterThan(latest);
  });

  test('begins nothing while the clock may be too wrong', async () => {
    const node = simulatedNode();
    const { waits } = await waitsAt(node, errorMsMax + 1);
    await expect(waits.begin()).rejects.toMatchObject({ code: 'clock-uncertain' });
  });

  test.each(['beforeCommit', 'beforeRead'] as const)(
    '%s lasts until the time is over on every clock',
    async (what) => {
      expect(await waitedMs(50, what)).toBeGreaterThan(100);
      expect(await waitedMs(50, what)).toBeLessThan(150);
      expect(await waitedMs(-51, what)).toBe(0);
    },
  );

  test('does not wait for a time that only wrong clocks explain', async () => {
    expect(await waitedMs(300_000, 'beforeCommit')).toBe(0);
    expect(await waitedMs(200, 'beforeCommit')).toBeGreaterThan(200);
  });
});

describe('planted bugs', () => {
  test.each([
    ['no-commit-wait', 'beforeCommit', 'beforeRead'],
    ['no-read-wait', 'beforeRead', 'beforeCommit'],
  ] as const)('%s does not wait %s', async (bug, missing, kept) => {
    const { part } = clockBoundWaitBugs[bug];
    expect(await waitedMs(50, missing, part)).toBe(0);
    expect(await waitedMs(50, kept, part)).toBeGreaterThan(100);
  });
});
