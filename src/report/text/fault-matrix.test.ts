import { expect, test } from 'vitest';
import type { StepResult } from '../../core/findings/sweep-table.ts';
import type { Plan } from '../../core/model/plan.ts';
import { faultMatrix } from './fault-matrix.ts';

const step = (id: string, more: Partial<StepResult> = {}): StepResult => ({
  id,
  fault: id.split(':')[0]!,
  target: '',
  outcome: 'passed',
  ...more,
});

const withRoles = (...names: string[]) =>
  ({ roles: names.map((name) => ({ name })) }) as unknown as Plan;
const linesOf = (steps: StepResult[], plan: Pick<Plan, 'roles'>): string[] =>
  faultMatrix(steps, plan).map((row) => row.join(' | '));

test('counts the steps of each role by kind of fault, and a link for the role that is called', () => {
  const steps = [
    ...['calm', 'kill:api', 'restart:api', 'power-loss:db', 'slow:api:db'].map((id) => step(id)),
    step('lost-reply:api:db', { outcome: 'hit-nothing' }),
    step('fail-sync:db/wal', { group: 'crash points of the load' }),
    step('pause:db', { outcome: 'not-tried', cause: 'impossible', steps: ['pause:db'] }),
    step('duplicate'),
  ];
  expect(linesOf(steps, withRoles('api', 'db'))).toEqual([
    'steps passed | crash | power loss | pause | network | clock | disk | restart | other',
    'api | 1 | – | – | – | – | – | 1 | –',
    'db | – | 1 | – | 1/2 | – | 1 | – | –',
    'any role | – | – | – | – | – | – | – | 1',
  ]);
});

test('has at most six rows for roles', () => {
  const names = Array.from({ length: 9 }, (_, index) => `r${index}`);
  const steps = names.map((name) => step(`kill:${name}`));
  expect(linesOf(steps, withRoles(...names)).slice(6)).toEqual([
    '4 more roles | 4 | – | – | – | – | –',
  ]);
});

test('is empty for a single fault', () => {
  expect(linesOf([step('calm'), step('kill:leader')], {})).toEqual([]);
});
