import { expect, test } from 'vitest';
import { cut } from './cut.ts';

test('a label is truncated if enough of it remains, and dropped otherwise', () => {
  expect(cut('append', 100)).toBe('append');
  expect(cut('generation-entered', 61)).toBe('generatio…');
  expect(cut('generation-entered', 20)).toBe('');
  expect(cut('aaaaaaaa\u{1f600}aaaaaaaaaaaa', 61).isWellFormed()).toBe(true);
});
