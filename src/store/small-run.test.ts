import { globSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../runtimes/leftovers/temporary-folder.ts';
import { packSmallRun, unpackSmallRun } from './small-run.ts';

test('a small run keeps the logs of nodes of any role, and none of their data', () => {
  using folder = temporaryFolder();
  const small = join(folder.path, 'small');
  const unpacked = join(folder.path, 'unpacked');
  const logs = ['nodes/api-1/stdout.log', 'nodes/db/stderr.log', 'nodes/n1/trace.jsonl'];
  for (const path of [...logs, 'nodes/db/data/stdout.log']) {
    mkdirSync(dirname(join(small, path)), { recursive: true });
    writeFileSync(join(small, path), '');
  }
  packSmallRun(small, folder.path, true);
  unpackSmallRun(folder.path, unpacked);
  expect(globSync('**/*.*', { cwd: unpacked }).toSorted()).toEqual(logs);
});
