import { expect, test } from 'vitest';
import { invalidRun } from '../../../test/support/judged-run.ts';
import { planSchema } from '../plan-schema.ts';

test.each([
  [
    { 'sim.weather': 'fair', mode: 'a' },
    { 'sim.conditions': 'calm', mode: 'a' },
  ],
  [{ 'sim.conditions': 'drawn', 'sim.weather': 'fair' }, { 'sim.conditions': 'random' }],
  [{ 'sim.conditions': 'calm' }, { 'sim.conditions': 'calm' }],
  [{ mode: 'fair' }, { mode: 'fair' }],
])('the stored options %j are read as %j', (options, expected) => {
  expect(planSchema.parse({ ...invalidRun('').plan, options }).options).toEqual(expected);
});
