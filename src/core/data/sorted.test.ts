import { expect, test } from 'vitest';
import { lowerBound, within } from './sorted.ts';

const sorted = ['b', 'd', 'f'];

test('finds the index at which a string is, or would be inserted', () => {
  expect(['a', 'b', 'c', 'f', 'g'].map((text) => lowerBound(sorted, text))).toEqual([
    0, 0, 1, 2, 3,
  ]);
  expect(lowerBound([], 'a')).toBe(0);
});

test('a range includes its start and excludes its end', () => {
  expect(within(sorted, 'b', 'f')).toEqual(['b', 'd']);
  expect(within(sorted, 'c', 'e')).toEqual(['d']);
  expect(within(sorted, 'e', 'c')).toEqual([]);
});
