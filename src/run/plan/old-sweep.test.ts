import { expect, test } from 'vitest';
import type { Plan } from '../../core/model/plan.ts';
import { currentRules, originalRulesOf } from '../../core/model/rules.ts';
import { oldSweepNote, onCurrentEngine, replayablePlan } from './old-sweep.ts';
import { simPlan } from './plan.fixture.ts';
import { canRepeatByFlags } from './replay.ts';

const current = simPlan({ nemesis: ['sweep'], timeLimit: 77 });
const old: Plan = { ...current, rules: 15 };
const calm = { id: 'calm', outcome: 'passed' } as const;
const kill = { id: 'kill:all', outcome: 'violation' } as const;

test('a current sweep and an old random run are not converted', () => {
  const random = { ...simPlan(), rules: 15 };
  expect(replayablePlan(current, [calm, kill])).toBe(current);
  expect(replayablePlan(random)).toBe(random);
  expect(onCurrentEngine(random)).toBe(random);
});

test('an old sweep names its planned steps once each, in their order', () => {
  const { options } = replayablePlan(old, [
    calm,
    { id: 'pause:leader', outcome: 'hit-nothing' },
    kill,
    kill,
    { id: 'restart:all', outcome: 'not-run' },
    { id: 'snapshot', outcome: 'not-tried' },
  ]);
  expect(options['sweep.only']).toBe('pause:leader,kill:all,restart:all');
});

test('a converted plan has the current rules, and keeps its original ones', () => {
  const plan = replayablePlan(old);
  expect(plan.rules).toBe(currentRules);
  expect(originalRulesOf(plan)).toMatchObject({ waitsBeforeReserving: true, readsMembers: false });
  expect(canRepeatByFlags(plan)).toBe(false);
});

test('the steps of a shard or a later cluster are not divided again', () => {
  const continued = { done: [], problems: [], used: [], clusters: 1, seconds: 9 };
  const part = { ...old, sweep: { fixed: [], continued }, options: { 'sweep.shard': '2/3' } };
  const { sweep, options } = replayablePlan(part, [calm, kill]);
  expect(sweep).toEqual({ fixed: [] });
  expect(options).toEqual({ 'sweep.only': 'kill:all' });
});

test('the time limit stays only if it cut the sweep off, or no steps are known', () => {
  const limited = { fixed: ['timeLimitSeconds'] };
  expect(replayablePlan(old, [calm, kill]).sweep).toEqual({ fixed: [] });
  expect(replayablePlan(old, [calm, { ...kill, outcome: 'cut-off' }]).sweep).toEqual(limited);
  expect(replayablePlan(old).sweep).toEqual(limited);
});

test('a sweep that ended before it planned its steps plans them anew, and says so', () => {
  const plan = replayablePlan(old, [calm]);
  expect(plan.options).toEqual(old.options);
  expect(oldSweepNote(plan)).toContain('the steps that this version plans');
});
