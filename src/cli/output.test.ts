import { expect, test, vi } from 'vitest';
import { hostileTexts, invalidRun } from '../../test/support/judged-run.ts';
import { closingText, showText } from '../report/text/terminal.ts';
import { print, printJson } from './output.ts';
import { paint, terminalLine } from './paint.ts';
import { textTableLines } from './table.ts';

/** The output to stdout during `act`, with colours on. */
function written(act: () => void): string {
  vi.stubEnv('FORCE_COLOR', '1');
  vi.stubEnv('NO_COLOR', undefined);
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  try {
    act();
    return write.mock.calls.map(([text]) => String(text)).join('');
  } finally {
    write.mockRestore();
    vi.unstubAllEnvs();
  }
}

test('dsp’s colours reach the terminal, and escape sequences in other text do not', () => {
  const text = written(() => print(`${paint('red', 'a\u001b[32mb')} \u001b[32mc`));
  expect(text).toBe('\u001b[31ma\\u{1b}[32mb\u001b[39m \\u{1b}[32mc\n');
});

test.each(hostileTexts)('hostile text %j moves no cursor and makes no line', (text) => {
  const linesOf = (shown: string) =>
    written(() => print(showText(invalidRun(shown, { seed: shown }), paint))).split('\n');
  const shown = linesOf(text);
  expect(shown).toHaveLength(linesOf('harmless').length);
  const [, ...others] = shown.join('').split('\u001b[');
  expect(others.every((each) => /^\d+m/.test(each))).toBe(true);
  expect(others.join('')).not.toMatch(/\p{Cc}|\p{Bidi_Control}/u);
});

test.each([
  ['::error title=x::y', '\\u{3a}:error title=x::y'],
  ['\u00a0 ::stop-commands::x', '\u00a0 \\u{3a}:stop-commands::x'],
  ['found ##vso[task.complete]', 'found \\u{23}#vso[task.complete]'],
  ['###[add-mask]', '#\\u{23}#[add-mask]'],
])('%j commands no CI', (line, shown) => {
  expect(terminalLine(line)).toBe(shown);
});

test.each(['std::error', '## Heading [1]', 'n1 → 10.0.0.1:8080'])('%j stays', (line) => {
  expect(terminalLine(line)).toBe(line);
});

test('columns are as wide as what is shown', () => {
  const text = written(() =>
    print(
      textTableLines([
        [paint('red', '\u001b'), 'x'],
        ['123456789', 'x'],
      ]),
    ),
  );
  expect(text).toBe('\u001b[31m\\u{1b}\u001b[39m     x\n123456789  x\n');
});

test('JSON keeps its value, with invisible characters escaped', () => {
  const value = { a: '\u009b2J\u2028\u{e0041}\u007f##vso[x]', b: ['\n::error::'] };
  const text = written(() => printJson(value));
  expect(JSON.parse(text)).toEqual(value);
  expect(text.replaceAll('\n', '')).not.toMatch(/[^ -~]|##/);
});

test('the closing lines of a run are lines', () => {
  expect(closingText(invalidRun('x'), paint).join('')).not.toContain('\n');
});
