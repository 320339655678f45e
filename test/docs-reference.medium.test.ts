/** The generated reference is current, and leaves out no command, flag or exported name. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { generatedPages } from '../scripts/docs-reference.ts';
import { allCommands } from '../scripts/reference/commands-page.ts';
import { exportsOf } from '../scripts/reference/exports.ts';
import { prose, table, wrapped } from '../scripts/reference/markdown.ts';
import { root } from '../scripts/reference/pages.ts';
import * as assertions from '../src/assert/index.ts';
import * as harness from '../src/index.ts';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');

test.each(Object.entries(generatedPages))(
  '%s is current; npm run docs writes it',
  async (path, generate) => {
    expect(read(path)).toBe(await generate());
  },
);

test('every flag is in the section of its command', async () => {
  const sections = read('docs/reference/commands.md').split(/^## dsp /m);
  const missing = [...(await allCommands())].flatMap(([name, { flags }]) => {
    const section = sections.find((text) => text.startsWith(`${name}\n`)) ?? '';
    return Object.keys(flags ?? {}).filter(
      (flag) => !new RegExp(`^\\| \`(-\\w, )?--(\\[no-\\])?${flag}[ \`]`, 'm').test(section),
    );
  });
  expect(missing).toEqual([]);
});

test('every value that the package exports has a row', () => {
  const page = read('docs/reference/api.md');
  const names = [harness, harness.generators, assertions].flatMap((each) => Object.keys(each));
  expect(names.filter((name) => !page.includes(`\n| \`${name}\` |`))).toEqual([]);
});

test('an exported name links to the guides that use it', () => {
  expect(read('docs/reference/api.md')).toMatch(/^\| `defineSystem` \|.*\]\(\.\.\/guides\//m);
});

function exportsIn(files: Readonly<Record<string, string>>) {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-exports-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return exportsOf(pathToFileURL(join(folder, 'index.ts')));
}

test('a name has the first paragraph of its own comment, under the name that users see', () => {
  const source = [
    '/** The module. */\n',
    'export const bare = 1;',
    '/**\n * Two\n * lines.\n *\n * More.\n */',
    'export function inner(): void;',
    'export function inner() {}',
    '/** Tagged. @see outer */',
    'export type Tagged = 1;',
  ].join('\n');
  const index = `export { bare, inner as outer, type Tagged } from './a.ts';`;
  expect(exportsIn({ 'index.ts': index, 'a.ts': source })).toMatchObject([
    { name: 'bare', keyword: 'const', summary: '' },
    { name: 'outer', keyword: 'function', summary: 'Two lines.' },
    { name: 'Tagged', keyword: 'type', summary: 'Tagged.' },
  ]);
});

test('an export that cannot be listed is an error', () => {
  expect(() => exportsIn({ 'index.ts': `export * from './a.ts';` })).toThrow('cannot read');
  expect(() => exportsIn({ 'index.ts': `export { a } from './a.ts';`, 'a.ts': '' })).toThrow(
    'does not declare a',
  );
});

test('help text is not read as markup', () => {
  expect(prose('<id> with --dry-run, `a<b> --c` (docs/guides/a.md#b)')).toBe(
    '\\<id> with `--dry-run`, `a<b> --c` ([a.md](../guides/a.md#b))',
  );
  expect(table(['a'], [['b|c']])).toContain('| b\\|c |');
  expect(wrapped(`${'a'.repeat(110)} last-word - more`)).toMatch(/a\nlast-word - more$/);
});
