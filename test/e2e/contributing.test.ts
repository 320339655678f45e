/** The examples of CONTRIBUTING.md work: a new step, and a new product. */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { scratchFolder } from '../../src/core/host/scratch-folder.ts';
import { copyOfSources } from '../support/copy-of-sources.ts';
import { filesIn } from '../support/document.ts';

const fileOf = filesIn('CONTRIBUTING.md');
const copy = copyOfSources();
afterAll(copy.remove);

beforeAll(() => {
  for (const path of ['src/sweep/steps/deposed-reads.ts', 'src/core/products/acme.ts'])
    writeFileSync(join(copy.folder, path), fileOf(path));
  copy.register('src/sweep/steps/registry.ts', {
    import: "import { deposedReads } from './deposed-reads.ts';",
    after: '  pauses,',
    line: 'deposedReads,',
  });
  copy.register('src/core/products/catalogue.ts', {
    import: "import { acme } from './acme.ts';",
    after: 'export const catalogue = {',
    line: 'acme,',
  });
});

test('the step and the product compile', async () => {
  expect(await copy.typecheck()).toMatchObject({ stdout: '', exitCode: 0 });
});

test('the step passes a correct system, and finds the bug', async () => {
  const page = readFileSync('CONTRIBUTING.md', 'utf8');
  const shown = [...page.matchAll(/^npx dsp (sweep .*deposed-reads.*?) +# exit status (\d)$/gm)];
  expect(shown.map(([, , status]) => status)).toEqual(['0', '1']);
  for (const [, command, status] of shown) {
    const { exitCode, stdout, stderr } = await copy.dsp(...command!.split(' '), '--seed', '1');
    expect(exitCode, stderr + stdout).toBe(Number(status));
  }
});

test('dsp init recognises the product, and writes its client and promises', async () => {
  using project = scratchFolder();
  writeFileSync(join(project.path, 'compose.yaml'), fileOf('compose.yaml'));
  const { exitCode, stdout, stderr } = await copy.dspIn(project.path, 'init');
  expect(exitCode, stderr + stdout).toBe(0);
  const [name] = globSync('dsp.config.*', { cwd: project.path });
  const config = readFileSync(join(project.path, name!), 'utf8');
  expect(config).toMatch(/\betcd\b/);
  expect(config).toMatch(/acmedb\/guarantees\n +durability: 'power-loss',\n +failover: true,/);
});
