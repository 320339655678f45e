/**
 * Hashes dsp's own code, so that a worker and a coordinator can check that they run the same. The
 * version is not enough, because all commits between releases share it.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { versions } from '../../run/versions.ts';

/** The checkout, or the package's `dist`. */
const root = fileURLToPath(new URL('../../..', import.meta.url));
const isCheckout = import.meta.url.endsWith('.ts');

/** Returns an id such as `0.1.0 (package 3fa9c2d1e07b)`. */
export function buildOfDsp(): string {
  const folders = ['src', 'nodes', ...(isCheckout ? ['workloads', 'checkers', 'nemeses'] : [])];
  const code = isCheckout ? /(?<!\.test|\.fixture)\.ts$/ : /\.js$/;
  const hash = createHash('sha256');
  for (const folder of folders) {
    const names = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' });
    for (const name of names.filter((each) => code.test(each)).toSorted())
      hash.update(readFileSync(join(root, folder, name)));
  }
  const digest = hash.digest('hex').slice(0, 12);
  return `${versions().dsp} (${isCheckout ? 'checkout' : 'package'} ${digest})`;
}
