import { expect, test } from 'vitest';
import { clusterCatalogue } from './cluster/catalogue.ts';
import { Outlook } from './outlook.ts';
import { plannedSteps } from './planner/plan-steps.ts';
import { etcdSystem } from './planner/system.fixture.ts';
import { isClosing } from './step-spec.ts';
import type { Step } from './step.ts';
import { parsePointStep } from './steps/points/point-names.ts';
import { stepAtPoint } from './steps/points/scripts.ts';

const system = etcdSystem();
const { steps } = plannedSteps(clusterCatalogue, system);

/** The estimate at each step, if `learned` come up before the closing steps. */
function estimatesWith(learned: readonly Step[]): number[] {
  const outlook = new Outlook(clusterCatalogue, system, { planned: steps, own: steps }, undefined);
  const closing = steps.findIndex(isClosing);
  return steps.flatMap((step, index) => [
    ...(index === closing ? learned : []).map((each) => outlook.workFrom(each, steps.slice(index))),
    outlook.workFrom(step, steps.slice(index + 1)),
  ]);
}

test('the work left falls with every step, also with those that were not planned', () => {
  const atPoint = stepAtPoint(parsePointStep('fail-sync:wal', () => undefined)!);
  const estimates = estimatesWith(Array<Step>(8).fill(atPoint));
  expect(estimates).toHaveLength(steps.length + 8);
  for (const [index, estimate] of estimates.slice(1).entries())
    expect(estimate).toBeLessThan(estimates[index]!);
});

test('the last step still has the crash images before it', () => {
  expect(estimatesWith([]).at(-1)).toBeGreaterThan(250);
});
