/** The locks that `node scripts/update-test-locks.ts` writes. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { dependenciesOf, lockedFolders, lockPathOf } from './support/locked-packages.ts';

test.each(lockedFolders())('the lock of %s is current, and names no registry', (folder) => {
  const text = readFileSync(lockPathOf(folder), 'utf8');
  expect(JSON.parse(text).packages[''].dependencies).toEqual(dependenciesOf(folder));
  expect(text).not.toContain('"resolved"');
});
