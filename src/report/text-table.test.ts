import { describe, expect, test } from 'vitest';
import { textOfFact, textOfValue, textTable } from './text-table.ts';

describe('the string table of a report', () => {
  test('stores each string once, with the empty one first', () => {
    const { intern, texts } = textTable();
    expect([intern('a'), intern(''), intern('b'), intern('a')]).toEqual([1, 0, 2, 1]);
    expect(texts).toEqual(['', 'a', 'b']);
  });

  test('is bounded in total size, and omitted strings point to the history', () => {
    const { intern, texts } = textTable();
    for (let i = 0; i < 70_000; i++) intern(`${i}`.padEnd(100, '.'));
    expect(texts.join('').length).toBeLessThan(6_100_000);
    expect(texts[intern('one more')]).toContain('history.jsonl');
  });
});

describe('a value as text', () => {
  test('is JSON; undefined is empty, and null is not', () => {
    expect([textOfValue('a'), textOfValue(undefined), textOfValue(null)]).toEqual([
      '"a"',
      '',
      'null',
    ]);
  });

  test('is one line without anything invisible', () => {
    expect(textOfValue('\u202e\u009b\n')).toBe('"\\u{202e}\\u{9b}\\n"');
  });

  test('is short, even for a long list', () => {
    expect(
      textOfValue(
        Array.from({ length: 100_000 }, (_, i) => i),
        20,
      ),
    ).toBe('[0,1,2,3,4,5,6,7,8,…');
  });
});

describe('a fact', () => {
  test.each([
    ['halves', 'halves'],
    [[2, 5], '2, 5'],
    [[], 'none'],
    [{ 'silent/silent': 12 }, 'silent/silent: 12'],
    [{ a: { b: 1 } }, '{"a":{"b":1}}'],
    [null, 'null'],
  ])('%j reads %s', (value, text) => {
    expect(textOfFact(value)).toBe(text);
  });
});

test('a long list keeps its last elements', () => {
  expect(textOfValue(Array.from({ length: 1000 }, (_, at) => at))).toMatch(
    /^\[0,1,.{100,150}… 997,998,999]$/,
  );
});
