import { expect, test } from 'vitest';
import { lowerBound, stringsBetween } from './sorted.ts';

const sorted = ['b', 'd', 'f'];

test('finds the index at which a string is, or would be inserted', () => {
  expect(['a', 'b', 'c', 'f', 'g'].map((text) => lowerBound(sorted, text))).toEqual([
    0, 0, 1, 2, 3,
  ]);
  expect(lowerBound([], 'a')).toBe(0);
});

test('a range includes its start and excludes its end', () => {
  expect(stringsBetween(sorted, 'b', 'f')).toEqual(['b', 'd']);
  expect(stringsBetween(sorted, 'c', 'e')).toEqual(['d']);
  expect(stringsBetween(sorted, 'e', 'c')).toEqual([]);
});
