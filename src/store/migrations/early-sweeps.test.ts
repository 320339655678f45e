import { expect, test } from 'vitest';
import type { Plan } from '../../core/model/plan.ts';
import { underCurrentRules } from '../../core/model/rules.ts';
import { withMissableSteps } from './early-sweeps.ts';

const sweepOf = (versions: Partial<Plan>): Plan => ({ sweep: { fixed: [] }, ...versions }) as Plan;

test.each([
  [{ rules: 13 }, true],
  [{ rules: 20 }, true],
  [{ rules: 22, originalRules: 20 }, true],
  [{ rules: 21 }, undefined],
  [{ rules: 23, originalRules: 20 }, undefined],
])('a sweep with %j may miss named steps: %s', (versions, expected) => {
  expect(withMissableSteps(sweepOf(versions)).mayMissSteps).toBe(expected);
});

test('a new run of such a sweep may not, also when it is read again', () => {
  const plan = underCurrentRules(withMissableSteps(sweepOf({ rules: 20 })));
  expect(plan.originalRules).toBe(20);
  expect(withMissableSteps(plan)).not.toHaveProperty('mayMissSteps');
});
