import { expect, test } from 'vitest';
import type { NodeId } from '../../src/core/model/ids.ts';
import { differenceOf } from './difference.ts';

const long = Array.from({ length: 119 }, (_, at) => at);
const of = (...values: unknown[]): string | undefined =>
  differenceOf(values.map((value, at) => ({ node: `n${at + 1}` as NodeId, value })));

test('long lists are described by what they lack', () => {
  expect(of(long, [...long, 119], long)).toBe('n1 and n3 lack 119');
});

test('or by where their orders differ', () => {
  expect(of([...long, 'a', 'b'], [...long, 'b', 'a'])).toBe(
    'the lists differ from element 120: n1 has "a"; n2 has "b"',
  );
});

test('short lists and other values are left to be shown whole', () => {
  expect([of([1], [2]), of(long, null)]).toEqual([undefined, undefined]);
});
