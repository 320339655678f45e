import { expect, test } from 'vitest';
import { keysToRead, lastWrittenKeys } from './keys-to-read.ts';

/** The nth write is at the time n. */
const writesOf = (keys: readonly number[]) => keys.map((key, callNs) => ({ key, callNs }));
const upTo = (length: number): number[] => Array.from({ length }, (_, index) => index);

test('reads every key once if there is time, in the order of the last writes', () => {
  expect(keysToRead(writesOf([1, 2, 3, 1]), 2, 5)).toEqual([2, 3, 1]);
  expect(keysToRead([], 0, 5)).toEqual([]);
});

test('prefers the keys that no write has repaired since the fault was healed', () => {
  expect(keysToRead(writesOf(upTo(19)), 10, 15)).toEqual([...upTo(10), 10, 11, 13, 15, 17]);
});

test('keeps some reads for the keys that were written afterwards', () => {
  expect(keysToRead(writesOf(upTo(110)), 100, 6)).toEqual([0, 25, 50, 75, 100, 105]);
});

test.each([
  ['without a fault', -Infinity],
  ['without a write after the fault', 99],
])('spreads all its reads over a step %s', (_, healedNs) => {
  expect(keysToRead(writesOf(upTo(12)), healedNs, 4)).toEqual([0, 3, 6, 9]);
});

test('the keys that are still in use come before the retired ones', () => {
  const written = [1, 2, 3, 4, 3, 1, 1].map((key) => ({ key }));
  expect(lastWrittenKeys(written, 3)).toEqual([1, 3, 4]);
});
