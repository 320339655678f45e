import { expect, test } from 'vitest';
import { seededRandom } from '../../core/random.ts';
import type { OperationSpec } from '../../core/seams/generator.ts';
import type { TrialPhase } from '../../core/seams/workload.ts';
import { threadsOf } from '../../core/generator/threads.ts';
import type { WorkloadDefinition } from './define-workload.ts';
import { workloadFrom } from './workload.ts';

function trialOf(
  fields: Partial<WorkloadDefinition>,
  unique = 1000,
  phase: TrialPhase = 'recover',
): readonly OperationSpec[] {
  const workload = workloadFrom('dsp.config.ts: workloads.mine', 'mine', undefined, {
    operation: (random, n) => ({
      f: random.chance(0.05) ? 'refund' : ['pay', 'read'][n % 2]!,
      value: n,
    }),
    perform: () => null,
    checks: [],
    ...fields,
  });
  const context = threadsOf(1, []).context(0);
  const random = seededRandom(String(unique));
  const operations: OperationSpec[] = [];
  let step = workload.trial!({ random, concurrency: 1, options: {} }, unique, phase).step(context);
  for (; step.kind === 'operation'; step = step.next.step(context)) operations.push(step.operation);
  return operations;
}

test('a trial has one operation of each kind, also of rare ones and those that depend on n', () => {
  const kinds = trialOf({}).map(({ f }) => f);
  expect(kinds.toSorted()).toEqual(['pay', 'read', 'refund']);
});

test('no two operations of any trials have the same n', () => {
  const values = [1000, 1002, 1004].flatMap((unique) =>
    trialOf({}, unique).map(({ value }) => value),
  );
  expect(new Set(values).size).toBe(9);
});

test('the warm-up does not use the key of recovery', () => {
  expect(trialOf({}, 1000, 'recover')[0]!.key).toBe('recovery');
  expect(trialOf({}, 1000, 'warm-up')[0]!.key).toBe(0);
  expect(trialOf({ keyed: false })[0]).not.toHaveProperty('key');
});

test("a definition's own trial is used in its order, and must be a list of operations", () => {
  const own = ['acquire', 'write', 'write', 'release'].map((f) => ({ f, value: null }));
  expect(trialOf({ keyed: false, trial: () => own })).toEqual(own);
  expect(() => trialOf({ trial: () => [] })).toThrow('workloads.mine.trial must return a list');
});
