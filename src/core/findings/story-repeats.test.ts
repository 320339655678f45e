import { expect, test } from 'vitest';
import { quotation, splitQuotation } from '../text/quoted-lines.ts';
import { linesOf } from '../text/sentences.ts';
import { storyWithoutRepeats } from './story-repeats.ts';

const message = 'refused to start: the log is damaged';
const headline = `node n3 exited unexpectedly: exit code 65; it logged: ${message}`;

test.each([
  [`Last lines of n3: ${message}`, []],
  [`Inside the nodes: ${message}.`, []],
  ['n3 gave up at once: the log is damaged; it had 9.', ['n3 gave up at once; it had 9.']],
  ['n3 gave up at once: the log is damaged.', ['n3 gave up at once.']],
])('a message of the headline is not repeated: %s', (sentence, shown) => {
  expect(storyWithoutRepeats([sentence], headline)).toEqual(shown);
});

test.each([
  `Last lines of n3: ${message} ⏎ at open (log.js:1:1)`,
  'n3 gave up at once: the index is damaged.',
  'n3 gave up at once: exit code 65.',
])('a sentence that adds something stays whole: %s', (sentence) => {
  expect(storyWithoutRepeats([sentence], headline)).toEqual([sentence]);
});

test('the node that served the client is named again only with more about it', () => {
  const story = ['Client 7 asked n3.', 'Client 7 asked n3, which no longer led.'];
  expect(storyWithoutRepeats(story, 'stale read (at n3, during kill n1)')).toEqual([story[1]]);
  expect(storyWithoutRepeats(story, 'stale read (at n30)')).toEqual(story);
});

test("the lines of a command's output share one opening", () => {
  const story = ['It printed: one', 'It printed: two', 'It printed: one'];
  expect(storyWithoutRepeats(story, '').map(splitQuotation)).toEqual([
    ['It printed:', 'one', 'two'],
  ]);
});

test.each([20, 130, 158])('quoted lines of %i characters survive being stored', (length) => {
  const line = 'Word, word: '.repeat(20).slice(0, length - 1) + 'x';
  const clue = `n3 gave up ${'very '.repeat(25)}soon.`;
  const stored = [quotation('Last lines of n3:', [line, line]), clue].flatMap(linesOf);
  expect(storyWithoutRepeats(stored, '').map(splitQuotation)).toEqual([
    ['Last lines of n3:', line, line],
    [clue],
  ]);
});
