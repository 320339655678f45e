import { expect, test } from 'vitest';
import { tallyLine } from './closing.ts';

test('many valid runs get a confidence bound', () => {
  expect(tallyLine(new Map([['valid', 50]]))).toBe(
    '50 runs: 50 valid; at 95 % confidence fewer than 5.9 % of such runs fail',
  );
});

test('there is no confidence bound if a run is not valid', () => {
  const tally = new Map([
    ['valid', 49],
    ['invalid', 1],
  ] as const);
  expect(tallyLine(tally)).toBe('50 runs: 49 valid, 1 invalid');
});
