import { expect, test } from 'vitest';
import { costOf } from './cost.ts';

const usual = { nodes: 3, concurrency: 10, rateOpsPerSec: 100 };

test.each([{ nodes: 7 }, { rateOpsPerSec: 1000 }, { rateOpsPerSec: 0 }])(
  '%j costs more than the usual run',
  (heavier) => {
    expect(costOf({ ...usual, ...heavier })).toBeGreaterThan(costOf(usual));
  },
);

test('a rate that one client cannot reach costs nothing more', () => {
  const alone = { ...usual, concurrency: 1 };
  expect(costOf({ ...alone, rateOpsPerSec: 0 })).toBe(costOf(alone));
});
