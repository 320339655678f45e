import { expect, test } from 'vitest';
import type { StepResult } from '../../core/findings/sweep-table.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { Durability } from '../../core/model/promises.ts';
import { simPlan } from '../plan/plan.fixture.ts';
import { outsideState } from './outside-state.ts';
import { promiseFields, whyPromiseUntested } from './promise-account.ts';

const crash: StepResult = {
  id: 'power-loss:all',
  fault: 'power-loss',
  target: 'all',
  outcome: 'passed',
  promises: ['durability'],
};

const rowsWith = (id: string): StepResult[] => [
  crash,
  { id, fault: '', target: '', outcome: 'not-tried', why: 'n1 kept a write' },
];

const planOf = (durability: Durability, origin: 'declared' | 'assumed' = 'declared'): Plan => ({
  ...simPlan(),
  promises: { values: { durability }, origins: { durability: origin } },
});

const resultOf = (plan: Plan, rows: readonly StepResult[]) => ({
  ...promiseFields(plan, rows, []).promises![0],
  gap: whyPromiseUntested(plan, rows)?.[0],
});

test.each(['power-loss', 'minority-power-loss'] as const)(
  'a write that survives outside the disks leaves %s untested',
  (durability) => {
    expect(resultOf(planOf(durability), rowsWith(outsideState))).toMatchObject({
      status: 'not-tested',
      why: expect.stringMatching(/n1 kept a write.*dataFolder/),
      gap: 'vacuous',
    });
  },
);

test('a sweep that only assumes the promise does not become unknown', () => {
  const result = resultOf(planOf('power-loss', 'assumed'), rowsWith(outsideState));
  expect(result).toMatchObject({ status: 'not-tested', gap: undefined });
});

test('neither an undecided control nor a promise of kills loses its credit', () => {
  const held = { status: 'held', gap: undefined };
  expect(resultOf(planOf('power-loss'), rowsWith('outside-control'))).toMatchObject(held);
  expect(resultOf(planOf('kill'), rowsWith(outsideState))).toMatchObject(held);
});
