import { expect, test } from 'vitest';
import { internedNumberOf, knownNumberOf, numbering } from './numbering.ts';

test('a few large integers need no large table', () => {
  const keys = numbering<number>();
  expect([1e6, 3, 1e6].map((key) => internedNumberOf(keys, key))).toEqual([0, 1, 0]);
  expect([1e6, 1e6 + 1].map((key) => knownNumberOf(keys, key))).toEqual([0, undefined]);
  expect(keys.small.length).toBeLessThan(1000);
});

test('a value keeps its number when the table grows over it', () => {
  const keys = numbering<unknown>();
  const many = Array.from({ length: 300 }, (_, n) => n);
  const values = [70_000, 'a', 1e6, 0.5, 2e6, 60_000, 61_000, ...many, 1e6 + 1];
  const numbers = [...values.keys()];
  expect(values.map((value) => internedNumberOf(keys, value))).toEqual(numbers);
  expect(values.map((value) => knownNumberOf(keys, value))).toEqual(numbers);
  expect(values.map((value) => internedNumberOf(keys, value))).toEqual(numbers);
});
