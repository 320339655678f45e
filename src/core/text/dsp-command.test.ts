import { expect, test } from 'vitest';
import { isDspCommand, withSubcommand } from './dsp-command.ts';

test.each([
  ['npx dsp test --seed 1', true],
  ['dsp test', true],
  ['npx dsp tests', false],
  ["npx dsp replay 'npx dsp test '", false],
  ['rm dsp test x', false],
  [undefined, false],
])('whether %s is a call of dsp test: %s', (text, expected) => {
  expect(isDspCommand(text, 'test')).toBe(expected);
});

test('only the subcommand is replaced, and only in a call of dsp', () => {
  expect(withSubcommand("npx dsp check 'a check b'", 'open')).toBe("npx dsp open 'a check b'");
  expect(withSubcommand('make check a', 'open')).toBeUndefined();
});
