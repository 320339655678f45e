import { describe, expect, test } from 'vitest';
import { configSchema } from '../config/schema.ts';
import { settingsFromConfig } from '../config/settings.ts';
import type { Plan } from '../core/model/plan.ts';
import { builtIn } from '../run/plan/definitions.ts';
import { makePlan } from '../run/plan/plan.ts';
import { variationOf, variedPlan } from './variation.ts';

const planOf = (config: object = {}): Plan =>
  makePlan(
    settingsFromConfig(
      configSchema.parse({ runtime: 'sim', seed: '1', nemesis: ['partition'], ...config }),
    ),
    builtIn,
  );
const seeds = Array.from({ length: 200 }, (_, n) => String(n));
const distinct = (values: readonly unknown[]): number =>
  new Set(values.map((value) => JSON.stringify(value))).size;

/** The plans of all seeds when these settings are given. */
const drawn = (config: object = {}, given: readonly string[] = []): Plan[] => {
  const plan = planOf(config);
  const variation = variationOf(plan, (setting) => !given.includes(setting), builtIn);
  return seeds.map((seed) => variedPlan({ ...plan, seed }, variation));
};

describe('settings that vary with the seed', () => {
  test('are the nodes with their clients, how long faults last, and options of the system', () => {
    const plans = drawn();
    expect(new Set(plans.map(({ nodes }) => nodes))).toEqual(new Set([3, 4, 5, 6, 7]));
    for (const { nodes, concurrency } of plans) expect(concurrency).toBe(2 * nodes);
    expect(distinct(plans.map(({ stability }) => stability))).toBe(3);
    expect(distinct(plans.map(({ options }) => options['batch-entries-max']))).toBe(3);
  });

  test('are the same for the same seed', () => {
    expect(drawn()).toEqual(drawn());
  });

  test('exclude the settings that were given', () => {
    const given = ['nodes', 'faultSeconds'];
    const plans = drawn({ nodes: 5, option: { 'batch-entries-max': '7' } }, given);
    expect(distinct(plans.map(({ nodes, stability }) => [nodes, stability]))).toBe(1);
    expect(distinct(plans.map(({ options }) => options['batch-entries-max']))).toBe(1);
    expect(distinct(drawn({ concurrency: 4 }, ['concurrency']).map((p) => p.concurrency))).toBe(1);
  });

  test('keep the fault duration that a planted bug needs', () => {
    const plans = drawn({ bug: ['leader-and-followers/never-step-down'], faultSeconds: [15, 20] });
    expect(distinct(plans.map(({ stability }) => stability))).toBe(1);
  });

  test('do not change without a variation', () => {
    const plan = planOf();
    expect(variedPlan(plan)).toEqual(plan);
  });
});
