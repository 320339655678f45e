import { describe, expect, test } from 'vitest';
import { patterns } from '../../nodes/patterns/registry.ts';
import { simulatedSystems } from '../../nodes/simulated-systems.ts';
import { configSchema } from '../config/schema.ts';
import { settingsFromConfig } from '../config/settings.ts';
import type { Plan } from '../core/model/plan.ts';
import { triggerSettings } from './plan/bug-settings.ts';
import { builtIn } from './plan/definitions.ts';
import { makePlan } from './plan/plan.ts';
import { compareRuns, linesOf } from './recording/same-run.ts';
import { judgeSimulated, simulate } from './simulate.ts';

const planOf = (config: object): Plan =>
  makePlan(settingsFromConfig(configSchema.parse({ runtime: 'sim', ...config })), builtIn);

describe('a system with immutable frames makes the same run whether or not they are copied', () => {
  const bugs = Object.entries(patterns)
    .filter(([, { system }]) => simulatedSystems[system]?.hasImmutableFrames === true)
    .flatMap(([name, pattern]) => Object.keys(pattern.bugs).map((bug) => `${name}/${bug}`));

  // The bugs are not planted here, so those with the same settings would repeat one run.
  const bySettings = new Map(bugs.map((id) => [JSON.stringify(triggerSettings([id], 'sim')), id]));

  test.each([...bySettings.values()])('with the settings that expose %s', async (id) => {
    const settings = triggerSettings([id], 'sim')!;
    const nemesis = [...new Set([...settings.nemesis, 'power-loss'])];
    const plan = planOf({ ...settings, nemesis, seed: '1', timeLimit: 8 });
    const system = { ...simulatedSystems[plan.system]!, hasImmutableFrames: false };
    const copied = await simulate(plan, builtIn, { system });
    const shared = await simulate(plan, builtIn);
    expect(shared.failure).toBeUndefined();
    expect(compareRuns(linesOf(copied), linesOf(shared))).toMatchObject({ same: true });
  });
});

test.each(['10', '11', '45'])(
  "a correct system is valid although the network breaks the controller's connections, seed %s",
  async (seed) => {
    const option = {
      'sim.losses-per-hour': '3000',
      'sim.latency-ms': '5-25',
      'sim.slow-share': '0.27',
    };
    const plan = planOf({ nodes: 7, timeLimit: 3, option, seed });
    const { verdict, summary } = await judgeSimulated(plan, await simulate(plan, builtIn));
    expect(verdict, summary).toBe('valid');
  },
);
