/**
 * Programs that use the package's exported types are type-checked, as their authors' compiler does
 * it: one that was written for the first release, and one that names all there is.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';

const root = fileURLToPath(new URL('../..', import.meta.url));
const programs = ['every-name', 'first-release'].map((name) =>
  join(root, 'test/fixtures/public-api', `${name}.ts`),
);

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
  test(`programs of all releases compile with the types of ${index}`, options, async () => {
    expect(await typeCheck(index, programs)).toBe('');
  });

test('a name that was never exported is an error', async () => {
  const program = join(folder, 'wrong.ts');
  writeFileSync(program, `import type { Sessions } from 'dsp-harness';\n`);
  expect(await typeCheck('dist/src/index.d.ts', [program])).toContain('no exported member');
});
