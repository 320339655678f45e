/**
 * Builds `dist/`: what the package ships, for Node runs no TypeScript under node_modules. A
 * checkout runs it too, until a source is edited.
 *
 * `npm ci` runs it as the script `dependencies`, so it must be quick. It is not `prepare`: `npx
 * dsp` in a checkout makes npm link the checkout into a cache of its own, and a package that then
 * has an install script is refused there.
 */
import { existsSync } from 'node:fs';
import { rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { digestOfSources, stampName } from '../src/cli/build-stamp.ts';
import { buildPage, bundlePage, writePage } from '../src/report/build-page.ts';
import { buildPackage } from './build-package.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const folder = join(root, 'dist');
const [fresh, old] = ['fresh', 'old'].map((name) => join(root, 'node_modules', `.dist-${name}`));

// Taken first, so that an edit during the build leaves it stale.
const digest = digestOfSources(root);

// Runs of this checkout may need the page meanwhile, so `dist/` is replaced when all is built.
for (const path of [fresh!, old!]) await rm(path, { recursive: true, force: true });
await Promise.all([
  buildPackage(fresh!),
  buildPage(join(fresh!, 'report', 'page.html')),
  bundlePage(new URL('../src/campaign/overview/page/', import.meta.url)).then((html) =>
    writePage(join(fresh!, 'overview', 'page.html'), html),
  ),
]);
await writeFile(join(fresh!, stampName), digest);
if (existsSync(folder)) await rename(folder, old!);
await rename(fresh!, folder);
await rm(old!, { recursive: true, force: true });
