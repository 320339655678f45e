import { describe, expect, test } from 'vitest';
import { hostileTexts, invalidRun, judgedRun } from '../../../test/support/judged-run.ts';
import { codeBlock, markdownText, withinIssueLimit } from './markdown.ts';
import { summaryMarkdown } from './summary.ts';

describe('summary.md', () => {
  test('says the symptom first, and has the verdict', () => {
    const text = summaryMarkdown(invalidRun('key 3 is not linearizable'));
    expect(text.split('\n')[0]).toBe('## ❌ replicated-log\\: key 3 is not linearizable');
    expect(text).toContain('invalid \\(safety\\)');
  });

  test('a valid run has no findings', () => {
    const text = summaryMarkdown(judgedRun());
    expect(text).toContain('## ✅ valid');
    expect(text).not.toContain('- **');
  });

  test('ends with the version that made the run', () => {
    expect(summaryMarkdown(judgedRun()).trimEnd()).toMatch(/\ndsp 0\.1\.0$/);
  });

  test('a long list of findings is cut, and says so', () => {
    const { findings } = invalidRun('no').verdict;
    const many = Array.from({ length: 30 }, (_, i) => ({ ...findings[0]!, title: `kind ${i}` }));
    expect(summaryMarkdown(invalidRun('no', { findings: many }))).toContain('- and 12 more');
  });

  test('an error comes with its remedy', () => {
    const run = judgedRun({
      verdict: 'error',
      error: 'no Toxiproxy',
      errorHint: 'install it',
      checks: [],
    });
    expect(summaryMarkdown(run)).toContain('```\nno Toxiproxy\ninstall it\n```');
  });

  test.each(hostileTexts)('hostile text %j makes no line of its own and no markup', (text) => {
    const harmless = summaryMarkdown(invalidRun('harmless')).split('\n');
    const rendered = summaryMarkdown(invalidRun(text));
    expect(rendered.split('\n')).toHaveLength(harmless.length);
    const outside = rendered
      .split('\n')
      .filter((line) => !harmless.includes(line))
      .join('\n');
    expect(outside).not.toMatch(/<|(?<!\\)\]\(|(?<!\\)`|\p{Cc}(?<!\n)|https:/u);
  });
});

describe('text in Markdown', () => {
  test('a pipe does not end a cell', () => {
    expect(markdownText('a | b')).toBe('a \\| b');
  });

  test('a block that would not fit a GitHub issue is left out, and those after it stay', () => {
    expect(withinIssueLimit(['title', 'x'.repeat(70_000), 'command'])).toMatch(
      /^title\n\n.*left out.*\n\ncommand\n$/,
    );
  });

  test('a fence is longer than any in the code', () => {
    expect(codeBlock('````\nx')).toBe('`````\n````\nx\n`````');
  });
});
