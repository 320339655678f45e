import { describe, expect, test } from 'vitest';
import { judgedRun } from '../../../test/support/judged-run.ts';
import { type CheckResult, unknown, valid } from '../../core/findings/verdict.ts';
import { decidingChecks } from './deciding-checks.ts';

const { plan, verdict } = judgedRun();
const check = (checker: string, more: Partial<CheckResult> = {}): CheckResult => ({
  checker,
  verdict: valid,
  summary: '',
  findings: [],
  ...more,
});
const nothingToCompare = check('converged', { verdict: unknown('vacuous'), notApplicable: true });
const availability = check('availability');
const deciding = (...checks: readonly CheckResult[]): readonly string[] =>
  decidingChecks(plan, checks, verdict.counts).map(({ checker }) => checker);

describe('a check whose question does not arise', () => {
  test('does not decide beside another check of the workload', () => {
    expect(deciding(check('linearizable'), nothingToCompare, availability)).toEqual([
      'linearizable',
      'availability',
    ]);
  });

  test('decides where nothing else says that the workload was judged', () => {
    const alone = [nothingToCompare, availability, check('stats'), check('completeness')];
    expect(deciding(...alone)).toContain('converged');
    const others = check('linearizable', { verdict: unknown('vacuous') });
    expect(deciding(others, ...alone)).toContain('converged');
  });
});

test('a check that found nothing to judge decides beside those that did', () => {
  const vacuous = check('availability', { verdict: unknown('vacuous') });
  expect(deciding(check('linearizable'), vacuous)).toContain('availability');
});

test('a schedule excuses a vacuous check only if one of its faults hit something', () => {
  const vacuous = check('availability', { verdict: unknown('vacuous') });
  const scheduled = { ...plan, schedule: { operations: [], calm: true } };
  const counts = { ...verdict.counts, faultsInstalled: 2 };
  expect(decidingChecks(scheduled, [vacuous], { ...counts, faultsWithoutEffect: 1 })).toEqual([]);
  expect(decidingChecks(scheduled, [vacuous], { ...counts, faultsWithoutEffect: 2 })).toEqual([
    vacuous,
  ]);
});
