/**
 * Every TypeScript block of the shipped pages compiles with the package's types. A name of the
 * reader's side is declared in `test/fixtures/public-api/user-side.ts`.
 */
import { beforeAll, expect, test } from 'vitest';
import { shippedPages } from '../../scripts/reference/pages.ts';
import { checkBlocks, typeScriptOf } from '../support/check-blocks.ts';

const pages = shippedPages();

const wrong = [
  ['an import that is not exported', `import { onClients } from 'dsp-harness';`, 'onClients'],
  ['a name that is not exported', `const a = 1;\nonClients(sleep(a));`, ':3: TS2304'],
  ['a generator that is not exported', `generators.onNemesis();`, 'onNemesis'],
  ['a module that is not exported', `import { a } from 'dsp-harness/dist/src/index.js';`, 'TS2307'],
  ['a wrong field', `defineConfig({ timeLimits: 5 });`, 'timeLimits'],
  ['a member with a wrong value', `probe: 'redis',\nnodesMin: 'two',`, ':3: TS2322'],
  ['a member with a wrong name', `probes: 'redis',`, 'TS2322'],
  ['a wrong field of a member', `roles: { db: { counts: 2 } },`, 'counts'],
  ['a member that would pass as an action', `connect: ({ http }) => http,`, 'http'],
  ['an action with a wrong parameter', `pay: ({ https }) => https.get('/'),`, 'https'],
  [
    'a whole file without its import',
    `// dsp.config.ts\nexport default defineConfig({});`,
    'TS2304',
  ],
  ['a syntax error', `const a = (;`, 'neither statements nor members'],
] as const;

const right = [
  ['statements without imports', `const config: Config = defineConfig({ timeLimit: 5 });`],
  ["a name that hides one of the package's", `const { redis, mix = 1 } = { redis: 1, mix: 2 };`],
  ['alternatives of a member', `probe: 'redis',\nprobe: { ask: 'PING' }, // Or this.`],
  ['omitted code', `command: [\n  …\n  'a',\n],\nnext: { … },`],
  ['an action', `pay: ({ http }) => http.get('/'),`],
] as const;

let errors: Map<string, string[]>;
beforeAll(async () => {
  const samples = [...wrong, ...right].map(([path, code]) => ({
    path,
    text: `\`\`\`ts\n${code}\n\`\`\`\n`,
  }));
  errors = await checkBlocks([...pages, ...samples]);
});

test('the TypeScript blocks of all pages compile', () => {
  expect(pages.flatMap(({ path }) => errors.get(path)).join('\n')).toBe('');
});

test('every fence that opens TypeScript is checked', () => {
  const fences = pages.flatMap(({ text }) => text.match(/(```|~~~) *([cm]?ts|typescript)/gi) ?? []);
  expect(fences).not.toHaveLength(0);
  expect(pages.flatMap(typeScriptOf)).toHaveLength(fences.length);
});

test.each(wrong)('a block fails with %s', (name, _, message) => {
  expect(errors.get(name)!.join('\n')).toContain(message);
});

test.each(right)('a block compiles with %s', (name) => {
  expect(errors.get(name)).toEqual([]);
});
