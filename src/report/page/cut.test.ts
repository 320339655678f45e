import { expect, test } from 'vitest';
import { truncateLabel } from './cut.ts';

test('a label is truncated if enough of it remains, and dropped otherwise', () => {
  expect(truncateLabel('append', 100)).toBe('append');
  expect(truncateLabel('generation-entered', 61)).toBe('generatio…');
  expect(truncateLabel('generation-entered', 20)).toBe('');
  expect(truncateLabel('aaaaaaaa\u{1f600}aaaaaaaaaaaa', 61).isWellFormed()).toBe(true);
});
