import { expect, test } from 'vitest';
import { shown } from './shown.ts';

const circular: Record<string, unknown> = {};
circular['itself'] = circular;

test.each([
  [undefined, 'missing'],
  ['a "text"', '"a \\"text\\""'],
  [{ a: [1, null] }, '{"a":[1,null]}'],
  [5n, '5n'],
  [{ nodes: 5n }, '{ nodes: 5n }'],
  [Symbol('x'), 'Symbol(x)'],
  [circular, '<ref *1> { itself: [Circular *1] }'],
  [Object.create(null), '{}'],
  ['x'.repeat(100), `"${'x'.repeat(78)}…`],
])('a value is quoted, whatever it is: %#', (value, text) => {
  expect(shown(value)).toBe(text);
});
