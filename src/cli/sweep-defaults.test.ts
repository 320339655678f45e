import { expect, test } from 'vitest';
import { judgedRun } from '../../test/support/judged-run.ts';
import type { Plan } from '../core/model/plan.ts';
import { sweepDefaultLines } from './sweep-defaults.ts';

const random: Plan = { ...judgedRun().plan, recoveryBoundSeconds: 20 };
const textOf = (changes: Partial<Plan>): string =>
  sweepDefaultLines({ ...random, ...changes }).join('\n');

test('a sweep has its own recovery bound, and no time limit', () => {
  expect(textOf({ sweep: { fixed: [] } })).toMatch(
    /timeLimitSeconds +none\n +recoveryBoundSeconds +90, with a warning after 20$/,
  );
});

test('what the user has set is not replaced', () => {
  const text = textOf({ sweep: { fixed: ['timeLimitSeconds'] }, recoveryBoundSeconds: 5 });
  expect(text).not.toMatch(/timeLimitSeconds|recoveryBoundSeconds/);
});

test('a run with random faults replaces nothing', () => {
  expect(textOf({})).toBe('');
});
