import { expect, test } from 'vitest';
import { configSchema } from '../../config/schema.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import { builtIn } from '../../run/plan/definitions.ts';
import { makePlan } from '../../run/plan/plan.ts';
import { sizeLine } from './size.ts';

function matrixOf(runtime: string, count: number) {
  const plan = makePlan(
    settingsFromConfig(configSchema.parse({ runtime, timeLimit: 30 })),
    builtIn,
  );
  return { cells: ['a', 'b'].map((name) => ({ name, plan })), seeds: { first: '1', count } };
}

test('adds up the load of real runs, but not of simulated ones', () => {
  const size = '2,000 runs (2 cells × 1,000 seeds)';
  expect(sizeLine(matrixOf('process', 1000))).toBe(`${size}, about 17 h of load in total`);
  expect(sizeLine(matrixOf('sim', 1000))).toBe(size);
});

test('counts only the runs of the shard', () => {
  expect(sizeLine({ ...matrixOf('process', 1), shard: { index: 2, of: 2 } })).toBe(
    '1 run (2 cells × 1 seed, shard 2 of 2), about 30 s of load in total',
  );
});
