import { describe, expect, test } from 'vitest';
import type { WallTimeMs } from '../../../src/core/time.ts';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { hybridClockBugs } from './bugs.ts';
import { hybridClock, openHybridClock, timesPerMs, type OpenHybridClock } from './hybrid-clock.ts';

/** A clock on a host whose date can be set, in milliseconds. */
async function clockAt(startMs: number) {
  let nowMs = startMs;
  const env = { wallNow: () => nowMs as WallTimeMs };
  const clock = await hybridClock(env, 0, () => Promise.resolve());
  return { clock, set: (ms: number) => void (nowMs = ms) };
}

describe('hybrid clock', () => {
  test("has the host's time", async () => {
    const { clock, set } = await clockAt(5000);
    set(6000);
    expect(clock.tick()).toBe(6000 * timesPerMs);
  });

  test("counts on where the host's clock stands still or goes back", async () => {
    const { clock, set } = await clockAt(5000);
    const first = clock.tick();
    expect(clock.tick()).toBe(first + 1);
    set(3000);
    expect(clock.tick()).toBe(first + 2);
    set(6000);
    expect(clock.tick()).toBe(6000 * timesPerMs);
  });

  test('is later than all that it has received', async () => {
    const { clock } = await clockAt(5000);
    await clock.receive(9_000_000);
    expect(clock.tick()).toBe(9_000_001);
    await clock.receive(7_000_000);
    expect(clock.tick()).toBe(9_000_002);
  });

  test('follows a host that jumps far ahead when the disk has a new limit', async () => {
    const { clock, set } = await clockAt(5000);
    set(500_000);
    expect(clock.tick()).toBeLessThan(500_000 * timesPerMs);
    await clock.receive(0);
    expect(clock.tick()).toBe(500_000 * timesPerMs);
  });
});

/** Whether a clock that has received a time returns later times after a restart. */
async function growsOverRestart(open: OpenHybridClock): Promise<boolean> {
  const node = simulatedNode();
  const clock = await node.settle(open(node.env()));
  await node.settle(clock.receive(clock.now + 3_600_000 * timesPerMs));
  const before = clock.tick();
  node.restart('power-loss');
  return (await node.settle(open(node.env()))).tick() > before;
}

test('no time is given twice over a restart, even one that came from another node', async () => {
  expect(await growsOverRestart(openHybridClock)).toBe(true);
  expect(await growsOverRestart(hybridClockBugs['reset-on-restart'].part)).toBe(false);
});

test('logical-not-reset is ever further ahead of the date', async () => {
  const node = simulatedNode();
  const open: OpenHybridClock = hybridClockBugs['logical-not-reset'].part;
  const clock = await node.settle(open(node.env()));
  for (let n = 0; n < 3000; n++) clock.tick();
  await node.simulation.run(1000);
  expect(clock.tick()).toBeGreaterThan((node.env().wallNow() + 2) * timesPerMs);
});

test('raw-system-clock forgets what it has received', async () => {
  const node = simulatedNode();
  const open: OpenHybridClock = hybridClockBugs['raw-system-clock'].part;
  const clock = await open(node.env());
  const later = clock.now + 1000 * timesPerMs;
  await clock.receive(later);
  expect(clock.tick()).toBeLessThan(later);
});
