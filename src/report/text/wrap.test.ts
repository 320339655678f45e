import { expect, test } from 'vitest';
import { cutToWidth } from './wrap.ts';

test.each([
  ['kill:all, pause:all', 19, 'kill:all, pause:all'],
  ['kill:all, pause:all', 18, 'kill:all, …'],
  ['one two three', 9, 'one two …'],
  ['one two three', 8, 'one …'],
  ['see a-word-that-fits-no-line', 12, 'see a-word-…'],
])('cuts "%s" to %i columns between words', (text, columns, expected) => {
  expect(cutToWidth(text, columns)).toBe(expected);
});
