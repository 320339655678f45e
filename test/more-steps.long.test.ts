/** More steps never turn a failure into a pass: any steps of a simulated cluster. */
import { describe, expect, test } from 'vitest';
import { testPlanOf } from '../src/campaign/testing/test-plan.ts';
import { resolvePlan } from '../src/run/plan/plan.ts';
import { clusterCatalogue } from '../src/sweep/cluster/catalogue.ts';
import { plannedSteps } from '../src/sweep/planner/plan-steps.ts';
import { assumedSystem } from '../src/sweep/planner/system.ts';
import { simulated } from './promises/simulated.ts';
import {
  type BrokenStore,
  expectFailureAmongOtherSteps,
  storeSettings,
} from './support/more-steps.ts';
import { scaled } from './support/size.ts';

const settings = { ...storeSettings, runtime: 'sim', option: { 'sim.conditions': 'calm' } };
const { plan, definitions } = await testPlanOf(settings);
const { steps } = plannedSteps(
  clusterCatalogue,
  assumedSystem(plan, resolvePlan(plan, definitions)),
);
const otherSteps = steps.filter(({ expand }) => expand === undefined).map(({ name }) => name.id);

const stores: Readonly<Record<string, BrokenStore>> = {
  'logs a panic': { traits: { panicsAfterPause: true }, step: 'pause:all' },
  'keeps nothing on disk': { traits: { disk: 'none' }, step: 'kill:all' },
  'never syncs': { traits: { disk: 'unsynced' }, step: 'power-loss:all' },
  'commits without a quorum': { traits: { commitsAlone: true }, step: 'partition:leader-alone' },
  'elects no new leader': { traits: { hasFixedLeader: true }, step: 'kill:leader' },
  'never catches up': { traits: { catchUpMs: 1e9 }, step: 'kill:follower' },
  'cannot start again': { traits: { startsMax: 1 }, step: 'restart:all' },
  'exits when its clock jumps': {
    traits: { skewMsMax: 1000, exitsOnSkew: true },
    step: 'clock-ahead:follower',
  },
};

const trials = { settings, run: simulated, otherSteps };

test('the store passes those steps unless a trait breaks it', { tags: 'full' }, async () => {
  const only = Object.values(stores).map(({ step }) => step);
  const option = { ...settings.option, 'sweep.only': only.join() };
  expect(await simulated({ ...settings, option, seed: 1 })).toMatchObject({ verdict: 'valid' });
});

test('a logged panic fails among any other steps', () =>
  expectFailureAmongOtherSteps(stores['logs a panic']!, { ...trials, numRuns: scaled(2) }));

describe.for(Object.entries(stores))('a store that %s', ([, store]) => {
  test('fails among any other steps', { tags: 'full', timeout: 3_600_000 }, () =>
    expectFailureAmongOtherSteps(store, { ...trials, numRuns: scaled(12) }),
  );
});
