import { expect, test } from 'vitest';
import type { RecordedEntry } from '../../checkers/check-history.ts';
import { inputOf } from '../../checkers/input.fixture.ts';
import { mark } from '../../checkers/lost-writes/runs.fixture.ts';
import { makeChecker } from '../../checkers/registry.ts';
import { defaultBudget } from '../core/seams/checker.ts';
import { withSteps } from './finding-steps.ts';

const stepThatGenerates7 = (id: string): RecordedEntry[] => [
  ...mark('sweep-step', { id }),
  { process: 0, type: 'invoke', f: 'generate', value: null },
  { process: 0, type: 'ok', f: 'generate', value: 7 },
];

test('a duplicate id belongs to the step that first repeated it', async () => {
  const input = inputOf(['calm', 'kill:all', 'pause:all'].flatMap(stepThatGenerates7));
  const result = await makeChecker({ checker: 'unique-ids' }).check(input, defaultBudget);
  expect(withSteps(result, input).findings).toMatchObject([{ step: 'kill:all' }]);
});
