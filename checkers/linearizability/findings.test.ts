import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { scaled } from '../../test/support/size.ts';
import { withCause } from './causes.ts';
import { check } from './check.fixture.ts';
import { linearizable } from './checker.ts';
import { historyFromTape, operationsOf, tapes } from './histories.fixture.ts';
import { casRegister } from './models/register.ts';

const hasCause = ({ summary, story = [] }: Finding): boolean =>
  summary.includes('; ') || story.some((sentence) => sentence.startsWith('Client '));

test('a finding has a cause wherever the whole history gives one', async () => {
  const options = { operationsMax: 14, processes: 3, lieEvery: 3, values: 3 };
  const counts = { with: 0, without: 0 };
  for (const tape of await fc.sample(tapes(120), { numRuns: scaled(3000), seed: 1 })) {
    const history = historyFromTape('cas-register', tape, options);
    for (const finding of (await check(linearizable('cas-register'), history)).findings) {
      counts[hasCause(finding) ? 'with' : 'without']++;
      if (hasCause(finding)) continue;
      expect(withCause(finding, casRegister(), operationsOf(history))).toEqual(finding);
    }
  }
  expect(Math.min(counts.with, counts.without)).toBeGreaterThan(scaled(20));
});
