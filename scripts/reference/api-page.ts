/** `docs/reference/api.md`: every exported name, with the first paragraph of its doc comment. */
import { basename } from 'node:path';
import { type Exported, exportsOf } from './exports.ts';
import { code, generatedNote, linkTo, page, prose, table, wrapped } from './markdown.ts';
import { codeBlocksOf, type Page, readPages } from './pages.ts';

type Values = Readonly<Record<string, unknown>>;

const entryPoints = {
  'dsp-harness': new URL('../../src/index.ts', import.meta.url),
  'dsp-harness/assert': new URL('../../src/assert/index.ts', import.meta.url),
};

const linksMax = 3;

export async function apiPage(): Promise<string> {
  const pages = readPages('docs/{start,guides,reference,internals}/*.md').filter(
    ({ path }) => !/\/(api|commands)\.md$/.test(path),
  );
  const sections = await Promise.all(
    Object.entries(entryPoints).map(([specifier, file]) => section(specifier, file, pages)),
  );
  return page(
    '# API',
    generatedNote,
    "Every name that the package exports. Signatures and fields are in the package's types, which an editor shows.",
    ...sections.flat(),
  );
}

async function section(
  specifier: string,
  file: URL,
  pages: readonly Page[],
): Promise<readonly string[]> {
  const values = (await import(file.href)) as Values;
  const names = exportsOf(file);
  const rows = (shown: readonly Exported[]) =>
    shown.map((each) => [...row(each, values), links(each.name, pages)]);
  const header = ['name', 'kind', 'description', 'used in'];
  const types = names.filter(({ name }) => !(name in values));
  return [
    `## ${specifier}`,
    table(header, rows(sorted(names.filter(({ name }) => name in values)))),
    ...(types.length === 0 ? [] : ['### Types', table(header, rows(sorted(types)))]),
    ...names
      .filter(({ keyword }) => keyword === 'namespace')
      .flatMap(({ name, summary, members }) => [
        `### ${name}`,
        wrapped(prose(summary)),
        table(
          header.slice(0, -1),
          sorted(members).map((member) => row(member, values[name] as Values)),
        ),
      ]),
  ];
}

const sorted = (names: readonly Exported[]): readonly Exported[] =>
  names.toSorted((a, b) => a.name.localeCompare(b.name, 'en'));

function row({ name, keyword, summary }: Exported, values: Values): readonly string[] {
  const ofConstant = typeof values[name] === 'function' ? 'function' : 'constant';
  return [code(name), keyword === 'const' ? ofConstant : keyword, prose(summary)];
}

/** The pages that mention the name most. A plain word, such as `info`, counts only if imported. */
function links(name: string, pages: readonly Page[]): string {
  const word = new RegExp(`\\b${name}\\b`, 'g');
  const imported = new RegExp(`\\{[^{}]*\\b${name}\\b[^{}]*\\} (from |= require\\()'dsp-harness`);
  const declared = new RegExp(`^(interface|type|const|function) ${name}\\b`, 'm');
  return pages
    .filter(({ text }) => !declared.test(text) || imported.test(text))
    .filter(({ text }) => /[A-Z]/.test(name) || imported.test(text))
    .map(({ path, text }) => ({ path, count: codeOf(text).match(word)?.length ?? 0 }))
    .filter(({ count }) => count > 0)
    .toSorted((a, b) => b.count - a.count)
    .slice(0, linksMax)
    .map(({ path }) => `[${basename(path, '.md')}](${linkTo(path)})`)
    .join(', ');
}

/** JavaScript blocks without comments and strings, and the name with which inline code begins. */
const codeOf = (text: string): string =>
  [
    ...codeBlocksOf(text)
      .filter(({ language }) => language === 'ts' || language === 'js')
      .map((block) => block.code.replaceAll(/\/\/.*|\/\*.*\*\/|'.*?'/g, '')),
    ...(text.match(/(?<=`)\w+(?=[`(<.])/g) ?? []),
  ].join('\n');
