import { describe, expect, test } from 'vitest';
import { describeConditions, drawConditions, quietConditions } from './conditions.ts';

const seeds = Array.from({ length: 400 }, (_, n) => String(n));
const drawn = seeds.map(drawConditions);
const share = (matching: readonly unknown[]) => matching.length / seeds.length;

describe('the conditions of a simulated run', () => {
  test('are the same for the same seed, and differ between seeds', () => {
    expect(seeds.map(drawConditions)).toEqual(drawn);
    expect(new Set(drawn.map(describeConditions)).size).toBeGreaterThan(200);
  });

  test('are those of a quiet host for a quarter of all seeds, and lossy for another', () => {
    expect(share(drawn.filter((each) => each === quietConditions))).toBeCloseTo(0.25, 1);
    expect(share(drawn.filter(({ lossesPerHour }) => lossesPerHour > 0))).toBeCloseTo(0.25, 1);
  });

  test('stay within what a cluster tolerates', () => {
    for (const { latencyMsMin, latencyMsMax, syncMs } of drawn) {
      expect(latencyMsMin).toBeLessThanOrEqual(latencyMsMax);
      expect(latencyMsMax).toBeLessThanOrEqual(50);
      expect(syncMs).toBeLessThanOrEqual(10);
    }
  });
});
