import { expect, test } from 'vitest';
import { lowerBound, within } from './sorted.ts';

const sorted = ['b', 'd', 'f'];

test('a text is found where it is, or would be', () => {
  expect(['a', 'b', 'c', 'f', 'g'].map((text) => lowerBound(sorted, text))).toEqual([
    0, 0, 1, 2, 3,
  ]);
  expect(lowerBound([], 'a')).toBe(0);
});

test('a range has its beginning and not its end', () => {
  expect(within(sorted, 'b', 'f')).toEqual(['b', 'd']);
  expect(within(sorted, 'c', 'e')).toEqual(['d']);
  expect(within(sorted, 'e', 'c')).toEqual([]);
});
