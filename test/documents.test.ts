/**
 * Documents: their links lead somewhere, also in the installed package, their prose fits into a
 * terminal, and examples show the commands that `npm run examples` runs.
 */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, matchesGlob, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { nemeses } from '../nemeses/registry.ts';
import { type Page, readPages, shippedPages } from '../scripts/reference/pages.ts';
import { catalogue } from '../src/cli/catalogue.ts';
import { exampleCommand, readExamples } from '../src/cli/init/examples.ts';
import { builtIn } from '../src/run/plan/definitions.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

const pages = readPages(
  '*.md',
  'docs/**/*.md',
  '{results,test/fixtures}/*.md',
  '{src,checkers,nodes}/**/*.md',
).map(({ path }) => path);

/** As hosts of git repositories name a heading. */
const anchorOf = (heading: string): string =>
  heading
    .replaceAll(/<[^>]*>|&\w+;/g, '')
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replaceAll(' ', '-');

const withoutCode = (text: string): string => text.replaceAll(/^```[^]*?^```/gm, '');

const anchorsOf = (file: string): readonly string[] =>
  [...withoutCode(readFileSync(file, 'utf8')).matchAll(/^#+ (.+)$/gm)].map(([, heading]) =>
    anchorOf(heading!),
  );

const linksOf = (text: string): readonly string[] =>
  [...withoutCode(text).matchAll(/(?:\]\(|\b(?:src|srcset|href)=")([^)"\s]+)[)"]/g)]
    .map(([, link]) => link!)
    .filter((link) => !/^[a-z]+:/.test(link));

function leadsTo(page: string, link: string, isThere: (file: string) => boolean): boolean {
  const [path = '', anchor] = link.split('#');
  const file = path === '' ? join(root, page) : resolve(root, dirname(page), path);
  return isThere(file) && (anchor === undefined || anchorsOf(file).includes(anchor));
}

test.each(pages)('every link of %s leads somewhere', (page) => {
  const links = linksOf(readFileSync(join(root, page), 'utf8'));
  expect(links.filter((link) => !leadsTo(page, link, existsSync))).toEqual([]);
});

const { files } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  files: readonly string[];
};

/** npm adds three files to those that `package.json` lists. */
function isShipped(file: string): boolean {
  const path = relative(root, file);
  const last = [...files, 'README.md', 'LICENSE', 'package.json'].findLast((entry) =>
    matchesGlob(path, `${entry.replace('!', '')}{,/**}`),
  );
  return last !== undefined && !last.startsWith('!') && existsSync(file);
}

const linksOutOfPackage = ({ path, text }: Page): readonly string[] =>
  linksOf(text)
    .filter((link) => !leadsTo(path, link, isShipped))
    .map((link) => `${path}: ${link}`);

test('every link of a shipped page leads to a shipped file', () => {
  expect(shippedPages().flatMap(linksOutOfPackage)).toEqual([]);
});

test('a link to a file that only a checkout has is found', () => {
  const text = '[a](../README.md) [b](../examples) [c](../knip.json) <img src="none.png">';
  expect(linksOutOfPackage({ path: 'docs/a.md', text })).toEqual([
    'docs/a.md: ../knip.json',
    'docs/a.md: none.png',
  ]);
});

/** Doc comments may name any file, but a page that they name must exist as well. */
function missingFiles({ path, text }: Page): readonly string[] {
  const withoutComments = text.replaceAll(/^\s*(\/?\*|\/\/).*/gm, '');
  return [
    ...(text.match(/(?<=^|[^\w/.-]|dsp-harness\/)docs\/[\w/-]+\.md(#[\w-]+)?/g) ?? []),
    ...(withoutComments.match(/(?<![\w/.-])(results\/README\.md|scripts\/[\w-]+)/g) ?? []),
  ]
    .filter((link) => !leadsTo('README.md', link, isShipped))
    .map((link) => `${path}: ${link}`);
}

test('every page or script that the source names is shipped', () => {
  const sources = readPages('{src,nodes,workloads,checkers,nemeses}/**/*.ts', 'examples/**/*.ts');
  const product = sources.filter(({ path }) => !/\.(test|fixture)\.ts$/.test(path));
  expect(product.flatMap(missingFiles)).toEqual([]);
});

test('a message that names a missing page, heading or script is found', () => {
  const text = `'docs/reference/api.md#types, docs/reference/api.md#none, dsp-harness/docs/none.md, scripts/make-images'`;
  expect(missingFiles({ path: 'a.ts', text })).toEqual([
    'a.ts: docs/reference/api.md#none',
    'a.ts: docs/none.md',
    'a.ts: scripts/make-images',
  ]);
});

test('a heading has the anchor by which hosts link it', () => {
  expect(anchorOf('nodes/&lt;id&gt;/trace.jsonl')).toBe('nodesidtracejsonl');
  expect(anchorOf('Readiness and leaders')).toBe('readiness-and-leaders');
});

const isProse = (line: string): boolean => !/^\s*(\||!\[|<!--)/.test(line);

test.each(pages)('the prose of %s is at most 120 columns wide', (page) => {
  const lines = withoutCode(readFileSync(join(root, page), 'utf8')).split('\n');
  expect(lines.filter((line) => line.length > 120 && isProse(line))).toEqual([]);
});

const examples = new URL('../examples/', import.meta.url);

const withTimeLimitLast = (command: string): string => {
  const limit = / --time-limit \d+/.exec(command)?.[0] ?? '';
  return command.replace(limit, '') + limit;
};

test.each([...readExamples(examples)])(
  'the README of %s has the commands of its findings',
  (name, findings) => {
    const readme = readFileSync(new URL(`${name}/README.md`, examples), 'utf8');
    const shown = [...readme.matchAll(/^(npx dsp (?:test|sweep).*?) +# exit status (\d)/gm)].map(
      ([, command, status]) => `${withTimeLimitLast(command!)}: ${status}`,
    );
    const claimed = findings.flatMap(({ unsafe, safe, seconds }) => [
      `${exampleCommand(safe, seconds)}: 0`,
      `${exampleCommand(unsafe, seconds)}: 1`,
    ]);
    expect(new Set(shown)).toEqual(new Set(claimed));
  },
);

const manual = readPages('docs/{start,guides,reference,internals}/*.md');

test('the index links every page of the manual', () => {
  const linked = linksOf(readFileSync(join(root, 'docs/README.md'), 'utf8'));
  expect(manual).not.toEqual([]);
  expect(
    manual.map(({ path }) => relative('docs', path)).filter((path) => !linked.includes(path)),
  ).toEqual([]);
});

test('the track record counts the faults, checkers and planted bugs that dsp lists', () => {
  const { checkers, bugs } = catalogue(builtIn);
  const faults = Object.keys(nemeses);
  expect(readFileSync(join(root, 'docs/start/track-record.md'), 'utf8')).toContain(
    `${faults.length} kinds of fault, ${checkers.length} checkers, and ${bugs.length} planted bugs`,
  );
});
