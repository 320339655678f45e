/** Uses the real command line, because a test runner imports files in its own way. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { dsp } from '../../test/support/dsp.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-config-'))));
afterEach(() => rmSync(folder, { recursive: true }));

async function planWith(manifest: string, name: string, text: string) {
  const path = join(folder, name);
  writeFileSync(join(folder, 'package.json'), manifest);
  writeFileSync(path, text);
  const { stdout, stderr } = await dsp(['test', '--dry-run', '--config', path]);
  expect(stderr).toBe('');
  return JSON.parse(stdout) as object;
}

test.each(['{ "type": "commonjs" }', '{}'])(
  'a dsp.config.ts is an ES module, even in a package of %s',
  async (manifest) => {
    const text = 'const nodes: number = 7;\nexport default { nodes };\n';
    expect(await planWith(manifest, 'dsp.config.ts', text)).toMatchObject({ nodes: 7 });
  },
);

test('a dsp.config.js has the module type of its package', async () => {
  const text = 'module.exports = { nodes: 7 };\n';
  const plan = await planWith('{ "type": "commonjs" }', 'dsp.config.js', text);
  expect(plan).toMatchObject({ nodes: 7 });
});
