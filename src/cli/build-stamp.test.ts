import { mkdirSync, mkdtempDisposableSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { digestOfSources, isBuildCurrent, stampName } from './build-stamp.ts';

test.each<[string, boolean, (root: string) => void]>([
  ['saving a source unchanged', true, (root) => writeFileSync(`${root}/src/run/a.ts`, '1')],
  ['adding a test', true, (root) => writeFileSync(`${root}/src/a.test.ts`, '')],
  ['editing a source', false, (root) => writeFileSync(`${root}/src/run/a.ts`, '2')],
  ['adding a C file', false, (root) => writeFileSync(`${root}/src/b.c`, '')],
  ['moving a source', false, (root) => renameSync(`${root}/src/run/a.ts`, `${root}/src/a.ts`)],
  ['deleting a source', false, (root) => rmSync(`${root}/src/run/a.ts`)],
  ['deleting the build', false, (root) => rmSync(`${root}/dist`, { recursive: true })],
])('after %s, the build is current: %s', (_, expected, change) => {
  using checkout = mkdtempDisposableSync(join(tmpdir(), 'dsp-stamp-'));
  const root = checkout.path;
  for (const name of ['src/run', 'dist']) mkdirSync(join(root, name), { recursive: true });
  writeFileSync(join(root, 'src/run/a.ts'), '1');
  writeFileSync(join(root, 'dist', stampName), digestOfSources(root));
  change(root);
  expect(isBuildCurrent(root)).toBe(expected);
});
