import { expect, test } from 'vitest';
import { defaultBudget } from '../src/core/seams/checker.ts';
import { inputOf } from './input.fixture.ts';
import { mark, step } from './lost-writes/runs.fixture.ts';
import { makeChecker } from './registry.ts';

test('a frequent message is listed once more in a later step of a sweep', async () => {
  const lines = Array.from({ length: 100 }, () => 'panic: no');
  // The calm step begins at 1 ns, and writes 50 lines of 10 bytes.
  const log = { node: 'n1', file: 'e', lines, sizeAt: (timeNs: number) => (timeNs > 1 ? 500 : 0) };
  const input = {
    ...inputOf([mark('load'), step('calm'), step('kill')].flat()),
    logs: () => [log],
  };
  const { findings } = await makeChecker({ checker: 'log-patterns' }).check(input, defaultBudget);
  expect(findings.slice(-2)).toMatchObject([{ details: { line: 19 } }, { details: { line: 51 } }]);
});
