import { expect, test } from 'vitest';
import { configSchema } from '../../config/schema.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import { keepsGoing } from '../../core/model/mode-traits.ts';
import { builtIn } from '../plan/definitions.ts';
import { makePlan } from '../plan/plan.ts';
import { planForWorkload } from './further-workloads.ts';

const option = { 'sweep.keep-going': 'true' };
const config = configSchema.parse({ system: 'etcd', nemesis: ['sweep'], seed: 1, option });
const whole = makePlan(settingsFromConfig(config), builtIn);

test('a further workload keeps going with its sweep, unless only a search has asked for that', () => {
  const searched = { ...whole, sweep: { ...whole.sweep!, stopsFurther: true as const } };
  expect(keepsGoing(planForWorkload(whole, 'revisions', builtIn))).toBe(true);
  expect(keepsGoing(planForWorkload(searched, 'revisions', builtIn))).toBe(false);
  expect(keepsGoing(searched)).toBe(true);
});
