import { describe, expect, test } from 'vitest';
import { builtIn } from '../run/plan/definitions.ts';
import { configSchema, type CompleteConfig, type SettingsInput } from '../config/schema.ts';
import { plansOf as plansAmong, runCount } from './plans.ts';

const config = (given: SettingsInput) => configSchema.parse(given);
const plansOf = (complete: CompleteConfig) => plansAmong(complete, builtIn);

describe('the plans of repeated runs', () => {
  test('each has its own seed, and nothing else differs', () => {
    const plans = [...plansOf(config({ repeat: 3, seed: '7', nemesis: ['kill'] }))];
    expect(plans.map(({ seed }) => seed)).toEqual(['7', '8', '9']);
    expect(new Set(plans.map((plan) => JSON.stringify({ ...plan, seed: '' }))).size).toBe(1);
  });

  test('--until-fail alone has no limit, with --repeat it has that one', () => {
    expect(runCount({ repeat: 1, untilFail: true })).toBe(Number.POSITIVE_INFINITY);
    expect(runCount({ repeat: 5, untilFail: true })).toBe(5);
    expect(runCount({ repeat: 1, untilFail: false })).toBe(1);
  });

  test('an invalid plan is rejected before the first run', () => {
    expect(() => plansOf(config({ system: 'no-such' }))).toThrow(/--system/);
  });
});
