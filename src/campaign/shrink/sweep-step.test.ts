import { expect, test } from 'vitest';
import { historyOf } from '../../../checkers/check-history.ts';
import { mark } from '../../../checkers/lost-writes/runs.fixture.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { simPlan } from '../../run/plan/plan.fixture.ts';
import { asOrdinaryRun, stepsToRepeat } from './sweep-step.ts';

const steps = [{ id: 'calm' }, { id: 'clock' }, { id: 'kill', after: 'clock' }, { id: 'pause' }];
const { entries } = historyOf(steps.flatMap((step) => mark('sweep-step', step)));

test.each([
  [{ step: 'clock' }, [1]],
  [{ step: 'kill' }, [1, 2]],
  [{ step: 'pause', isStepSuspected: true }, [0, 1, 2, 3]],
])('a finding with %j is repeated with the steps %j', (finding, expected) => {
  const run = asOrdinaryRun(simPlan(), entries, stepsToRepeat(finding as Finding, entries));
  expect(run.entries.map(({ index }) => index)).toEqual(expected);
});
