/**
 * Builds `dist/`: what the package ships, for Node runs no TypeScript under node_modules. A
 * checkout runs from its sources and needs of it only the pages: the report, and all runs.
 *
 * `npm ci` runs it as the script `dependencies`, so it must be quick. It is not `prepare`: `npx
 * dsp` in a checkout makes npm link the checkout into a cache of its own, and a package that then
 * has an install script is refused there.
 */
import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildPage, bundlePage, writePage } from '../src/report/build-page.ts';
import { buildPackage } from './build-package.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const folder = join(root, 'dist');
const [fresh, old] = ['fresh', 'old'].map((name) => join(root, 'node_modules', `.dist-${name}`));

// Runs of this checkout may need the page meanwhile, so `dist/` is replaced when all is built.
for (const path of [fresh!, old!]) await rm(path, { recursive: true, force: true });
await Promise.all([
  buildPackage(fresh!),
  buildPage(join(fresh!, 'report', 'page.html')),
  bundlePage(new URL('../src/campaign/overview/page/', import.meta.url)).then((html) =>
    writePage(join(fresh!, 'overview', 'page.html'), html),
  ),
]);
if (existsSync(folder)) await rename(folder, old!);
await rename(fresh!, folder);
await rm(old!, { recursive: true, force: true });
