/** Type-checks a program that names all of the package's exports, as a user's compiler does. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';

const root = fileURLToPath(new URL('../..', import.meta.url));
const everyName = join(root, 'test/fixtures/public-api/every-name.ts');

let folder: string;
beforeAll(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-types-'))));
afterAll(() => rmSync(folder, { recursive: true }));

/** What the compiler says of the files, where `dsp-harness` is what stands at `index`. */
async function typeCheck(index: string, files: readonly string[]): Promise<string> {
  const project = join(folder, 'tsconfig.json');
  const compilerOptions = {
    noUnusedLocals: false,
    noUnusedParameters: false,
    typeRoots: [join(root, 'node_modules/@types')],
    paths: { 'dsp-harness': [join(root, index)] },
  };
  const config = { extends: join(root, 'tsconfig.json'), compilerOptions, files, include: [] };
  writeFileSync(project, JSON.stringify(config));
  const args = [join(root, 'node_modules/typescript/bin/tsc'), '-p', project];
  return (await execa(process.execPath, args, { reject: false })).stdout;
}

for (const [index, options] of [
  ['dist/src/index.d.ts', {}],
  ['src/index.ts', { tags: 'full' }],
] as const)
  test(`every exported name compiles with the types of ${index}`, options, async () => {
    expect(await typeCheck(index, [everyName])).toBe('');
  });

test('a name that was never exported is an error', async () => {
  const program = join(folder, 'wrong.ts');
  writeFileSync(program, `import type { Sessions } from 'dsp-harness';\n`);
  expect(await typeCheck('dist/src/index.d.ts', [program])).toContain('no exported member');
});
