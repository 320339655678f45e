import { expect, test } from 'vitest';
import { sentenceLines, sentenceMarkdown } from './story-lines.ts';

const trace = 'Last lines of n1: Error: no disk ⏎ at save (a.js:1:1)';

test('a stack trace keeps its lines in a terminal, and a single line follows its opening', () => {
  expect(sentenceLines(trace)).toEqual([
    'Last lines of n1:',
    '  Error: no disk',
    '  at save (a.js:1:1)',
  ]);
  expect(sentenceLines('Last lines of n1: no disk')).toEqual(['Last lines of n1: no disk']);
});

test('a stack trace is a block of code in Markdown, and other sentences are not', () => {
  expect(sentenceMarkdown(trace)).toEqual([
    'Last lines of n1\\:',
    '```text\nError: no disk\nat save (a.js:1:1)\n```',
  ]);
  expect(sentenceMarkdown('n1 restarted.')).toEqual(['n1 restarted.']);
});
