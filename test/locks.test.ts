/** dsp's own lock, and those that `node scripts/update-test-locks.ts` writes. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { dependenciesOf, lockedFolders, lockPathOf } from './support/locked-packages.ts';

test.each(lockedFolders())('the lock of %s is current, and names no registry', (folder) => {
  const text = readFileSync(lockPathOf(folder), 'utf8');
  expect(JSON.parse(text).packages[''].dependencies).toEqual(dependenciesOf(folder));
  expect(text).not.toContain('"resolved"');
});

interface LockedPackage {
  readonly dev?: boolean;
  readonly engines?: { readonly node?: string };
}

const { satisfies } = createRequire(import.meta.url)('semver') as {
  satisfies: (version: string, range: string) => boolean;
};

/** The oldest Node that docs/start/install.md allows. */
const oldestNode = '20.19.0';

test('every package that a user installs accepts the oldest Node, so npm warns of none', () => {
  const lock = readFileSync(new URL('../package-lock.json', import.meta.url), 'utf8');
  const { packages } = JSON.parse(lock) as { packages: Record<string, LockedPackage> };
  const tooNew = Object.entries(packages)
    .filter(([, { dev, engines }]) => !dev && !satisfies(oldestNode, engines?.node ?? '*'))
    .map(([path]) => path);
  expect(tooNew, 'bundle these in scripts/bundle/libraries.ts').toEqual([]);
});
