import { expect, test } from 'vitest';
import { snapshotTaken } from '../core/model/system-events.ts';
import type { StepControls } from './controls.ts';
import type { StepEnvironment } from './environment.ts';
import { LongSurge, surgeTowardsCrash } from './surges.ts';
import { ToyCluster } from './toy-cluster.fixture.ts';

interface Load {
  readonly operations: number;
  readonly seconds: number;
}

interface Settings {
  /** The system declares snapshots, and takes one after so many operations. */
  readonly snapshotEvery?: number;
  readonly rateOf?: StepEnvironment['rateOf'];
}

function loadOf(
  surge: (controls: StepControls) => Promise<void>,
  { snapshotEvery, rateOf = (pace) => (pace === 'surge' ? 2000 : 50) }: Settings = {},
): Promise<Load> {
  const cluster: ToyCluster = new ToyCluster({
    isRealTime: true,
    environment: {
      rateOf,
      observedEvents: () => (snapshotEvery ? [snapshotTaken] : []),
      countEvent: () => Math.floor(cluster.controls.traffic.completions / snapshotEvery!),
    },
  });
  return cluster.run(async (controls) => {
    const before = controls.traffic.completions;
    const seconds = controls.stopwatch();
    await surge(controls);
    return { operations: controls.traffic.completions - before, seconds: seconds() };
  });
}

const oneSecond = (controls: StepControls): Promise<void> => new LongSurge(controls).run(1);

test.each([
  ['declares no event', {}, 1000],
  ['soon takes its snapshots', { snapshotEvery: 10 }, 300],
  ['needs more for two snapshots on each node', { snapshotEvery: 200 }, 1100],
])('a long surge takes its time, with enough operations for a system that %s', async (...row) => {
  const [, settings, operationsMin] = row;
  const { operations, seconds } = await loadOf(oneSecond, settings);
  expect(seconds).toBeCloseTo(1, 1);
  expect(operations).toBeGreaterThanOrEqual(operationsMin);
  expect(operations).toBeLessThan(operationsMin + 150);
});

test.each([200, 2000])("a user's rate of %i holds throughout", async (rate) => {
  const { operations } = await loadOf(oneSecond, { snapshotEvery: 10, rateOf: () => rate });
  expect(operations / rate).toBeCloseTo(1, 0);
});

test('a crash comes after a hundred operations', async () => {
  const { operations } = await loadOf(surgeTowardsCrash);
  expect(operations).toBeGreaterThanOrEqual(100);
  expect(operations).toBeLessThan(150);
});
