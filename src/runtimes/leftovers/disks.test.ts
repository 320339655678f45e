import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { diskBytes, markDisks } from './disks.ts';
import { temporaryFolder } from './temporary-folder.ts';

test('a file that is listed but then missing does not fail the search for leftovers', () => {
  using run = temporaryFolder();
  const data = join(run.path, 'nodes/n1/data');
  mkdirSync(data, { recursive: true });
  markDisks(run.path);
  // A name that is not UTF-8 cannot be found again, like that of a file that was just removed.
  writeFileSync(Buffer.concat([Buffer.from(`${data}/`), Buffer.of(0xff)]), 'x');
  expect(diskBytes(run.path)).toBe(0);
});
