import { expect, test } from 'vitest';
import { simPlan } from '../plan/plan.fixture.ts';
import { loadShortfall } from './load-shortfall.ts';

const plan = { ...simPlan(), runtime: 'process', rateOpsPerSec: 200, timeLimitSeconds: 20 };
const late = [{ value: { lateMs: 9000 } }];

test('says how little of the planned load ran', () => {
  expect(loadShortfall(plan, 220, [])).toBe('only 220 of 4,000 planned operations ran');
  expect(loadShortfall(plan, 1500, late)).toContain('timers were 9.0 s late');
});

test('is silent about the usual cost of faults, and without a planned rate', () => {
  expect(loadShortfall(plan, 1500, [])).toBeUndefined();
  expect(loadShortfall(plan, 3000, late)).toBeUndefined();
  expect(loadShortfall({ ...plan, rateOpsPerSec: 0 }, 220, late)).toBeUndefined();
  expect(loadShortfall({ ...plan, sweep: { fixed: [] } }, 220, late)).toBeUndefined();
});
