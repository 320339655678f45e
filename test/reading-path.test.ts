/** The manual's reading path is short and unbroken, and quotes only messages that dsp has. */
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { type Page, readPages } from '../scripts/reference/pages.ts';

const read = (path: string): Page => readPages(path)[0]!;

const linesMaxOfReadme = 125;
/** About two and a half hours of reading. */
const wordsMaxOfPath = 25_000;

/** The index's numbered list. */
const readingPath = [...read('docs/README.md').text.matchAll(/^\d+\. \[.+?\]\((.+?)\)/gm)].map(
  ([, link]) => read(posix.join('docs', link!)),
);

test('the README is short', () => {
  expect(read('README.md').text.trimEnd().split('\n').length).toBeLessThanOrEqual(linesMaxOfReadme);
});

test('the reading path can be read in an evening', () => {
  const words = readingPath.flatMap(({ text }) => text.match(/\S+/g)!);
  expect(readingPath.length).toBeGreaterThan(1);
  expect(words.length).toBeLessThanOrEqual(wordsMaxOfPath);
});

function nextOf({ path, text }: Page): string | undefined {
  const lastParagraph = text.trimEnd().split('\n\n').at(-1)!;
  const link = /^Next: \[[^\]]+\]\((.+?)\)/.exec(lastParagraph)?.[1];
  return link === undefined ? undefined : posix.join(posix.dirname(path), link);
}

test('each page of the path but the last ends with "Next:" and a link to the following one', () => {
  expect(readingPath.map((page) => [page.path, nextOf(page)])).toEqual(
    readingPath.map(({ path }, index) => [path, readingPath[index + 1]?.path]),
  );
});

test('a link that is not at the end of its page does not count', () => {
  const text = 'Text.\n\nNext: [B](../start/b.md)\n';
  expect(nextOf({ path: 'docs/guides/a.md', text })).toBe('docs/start/b.md');
  expect(nextOf({ path: 'docs/guides/a.md', text: `${text}\nMore text.\n` })).toBeUndefined();
});

const sourcesWithoutComments = readPages('{src,checkers,workloads,nemeses}/**/*.ts')
  .filter(({ path }) => !/\.(test|fixture)\.ts$/.test(path))
  .map(({ text }) => text.replaceAll(/^\s*(\/?\*|\/\/).*/gm, ''));

/** A message is put together at run time, so one file must have all the parts between its `…`. */
function isInSource(message: string): boolean {
  const parts = message.split('…').map((part) => part.trim());
  return sourcesWithoutComments.some((source) => parts.every((part) => source.includes(part)));
}

/** The code spans in the first column of each table of messages. */
function messagesOf({ text }: Page): readonly string[] {
  const rows = text.match(/(?<=^\| message \|.*\n.*\n)(\|.*\n)+/gm)!.join('');
  return rows
    .trimEnd()
    .split('\n')
    .flatMap((row) => row.split(' | ')[0]!.match(/`.+?`/g)!)
    .map((span) => span.slice(1, -1));
}

test('every message of the troubleshooting page is in the source', () => {
  const messages = messagesOf(read('docs/guides/troubleshooting.md'));
  expect(messages).toContain('node … exited during startup: …');
  expect(messages.filter((message) => !isInSource(message))).toEqual([]);
});

test.each([
  ['is reworded', 'node … died during startup: …'],
  ['joins parts of two messages', 'exited during startup … which no put has written'],
  ['is only a comment', 'It does not check single operations'],
])('a message that %s is not found', (_, message) => {
  expect(isInSource(message)).toBe(false);
});
