import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { headlineAndRest, linesOf, sentencesOf } from './sentences.ts';

const long = 'word '.repeat(26).trim();

test.each([
  ['a write is lost; 3 in all', ['a write is lost; 3 in all']],
  [`a write of key 3 is lost; ${long}`, ['a write of key 3 is lost', long]],
  [`9 of 20 are lost, for example ${long}`, ['9 of 20 are lost', `for example ${long}`]],
  ['the assertion is false: {"sum":3}', ['the assertion is false', '{"sum":3}']],
  ['the last client read {"sum":3} twice', ['the last client read…', '{"sum":3} twice']],
])('a headline ends at a clause, and before JSON: %#', (summary, lines) => {
  expect(headlineAndRest(summary)).toEqual(lines);
});

test('a headline does not end at the punctuation of a quotation', () => {
  const start = 'driver.py printed "Client: unsuccessful get, with';
  const [headline, rest] = headlineAndRest(`${start} ${long}"`);
  expect(headline).toBe(`${start}${' word'.repeat(18)}…`);
  expect(rest).toBe(`${'word '.repeat(7)}word"`);
  expect(headlineAndRest(`${start} key 3": ${long}`)).toEqual([`${start} key 3"`, long]);
});

test('any text is split into short lines without losing a word', async () => {
  const unit = fc.constantFrom(
    'ab',
    ' ',
    '; ',
    '. A',
    ': ',
    ' (',
    ')',
    '{"',
    ' "',
    '😀'.repeat(50),
  );
  const words = (text: string): string => text.replaceAll(/[ ,:;…]/g, '');
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 200, size: 'max' }), (text) => {
      const lines = headlineAndRest(text);
      expect(lines[0].length).toBeLessThanOrEqual(140);
      expect(lines.filter((line) => line.length > 160 || !line.isWellFormed())).toEqual([]);
      expect(words(lines.join(''))).toBe(words(text));
    }),
  );
});

test('the lines of a sentence are joined again, and separate sentences are not', () => {
  const story = [`Last lines of n1: ${long}. ⏎ ${long}`, `Faults: ${long}; ${long}.`, 'n1 led.'];
  expect(story.flatMap(linesOf)).toHaveLength(5);
  expect(sentencesOf(story.flatMap(linesOf))).toEqual(story);
});

test.each(['in step partition:leader-alone, ', 'without any fault, '])(
  'a headline that begins with "%s" and a key also says what happened',
  (step) => {
    const start = `${step}key 174: read → 4 by client 7 (operation 812) contradicts write 5`;
    const summary = `${start} by client 1 (operation 790), write 6 by client 2 (operation 791)`;
    expect(headlineAndRest(summary)[0]).toContain(start);
    expect(headlineAndRest(`${step}key 174: {"a":1} was lost`)[0]).toContain('was lost');
  },
);
