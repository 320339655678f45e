import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { patternNames } from '../nodes/patterns/registry.ts';
import { documents, withTables } from '../scripts/docs-tables.ts';

test.each(documents.map((document) => [document.pathname.split('/').at(-1)!, document] as const))(
  'the tables of %s are those of the registry; npm run docs writes them',
  (_, document) => {
    const text = readFileSync(document, 'utf8');
    expect(text).toBe(withTables(text));
  },
);

test.each(patternNames)(
  'the pattern %s has its page, which the table of patterns links',
  (name) => {
    const names = documents.map((document) => document.pathname.split('/').at(-1));
    expect(names).toContain(`${name}.md`);
    expect(withTables('<!-- table: patterns -->\n<!-- end of table -->')).toContain(
      `](../patterns/${name}.md)`,
    );
  },
);

test('the README shows what was found soonest, of five systems, and the page has all of it', () => {
  const rowsOf = (name: string) =>
    [
      ...withTables(`<!-- table: ${name} -->\n<!-- end of table -->`).matchAll(
        /^\| \[([A-Za-z ]+) [\d.]+\]\(\S+\) \| (.+?) \|.* (\d+) \|$/gm,
      ),
    ].map(([, server, finding, seconds]) => ({ server, finding, seconds: Number(seconds) }));
  const few = rowsOf('highlights');
  const all = rowsOf('trackRecord');
  expect(new Set(few.map(({ server }) => server)).size).toBe(5);
  expect(few).toHaveLength(5);
  expect(all).toEqual(expect.arrayContaining(few));
  expect(few[0]!.seconds).toBe(Math.min(...all.map(({ seconds }) => seconds)));
});

test('a table that is out of date is noticed', () => {
  const old = '<!-- table: patterns -->\n\n| `quorums` | … |\n\n<!-- end of table -->\nafter it';
  const now = withTables(old);
  for (const name of patternNames) expect(now).toContain(`\`${name}\``);
  expect(now).not.toContain('quorums');
  expect(now).toMatch(/<!-- end of table -->\nafter it$/);
});
