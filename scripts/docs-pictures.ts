/**
 * Takes the pictures of the documents from real reports: `node scripts/docs-pictures.ts`.
 * It makes a simulated run with a planted bug, shrinks it, and photographs parts of the reports in
 * a headless Chromium. Seeds are fixed, so only the UUIDs of the tutorial differ between two calls.
 */
import { cp, mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { chromium } from 'playwright-core';
import { installShop } from '../test/support/shop.ts';
import { applyDiff, blocksOf } from '../test/support/walkthrough.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const scratch = await mkdtemp(join(tmpdir(), 'dsp-pictures-'));

/** Runs dsp with these words, separated by spaces; its exit status says what it found. */
const dsp = (words: string, cwd = root) =>
  execa(process.execPath, [join(root, 'bin/dsp.js'), ...words.split(' ')], { cwd, reject: false });

const stale = '--nemesis partition --bug leader-and-followers/stale-leader-reads';
const example = 'test/fixtures/histories/read-skew.jsonl --checker list-append';
await dsp(`test --runtime sim ${stale} --seed 1 --no-shrink --quiet --out ${scratch}/run`);
await dsp(`shrink ${scratch}/run/latest --out ${scratch}/shrunk`);
await dsp(`check ${example} --report ${scratch}/cycle.html`);
const twoHolders = '--nemesis clock --bug lease/wall-clock-expiry';
await dsp(`test --runtime sim ${twoHolders} --seed 2 --no-shrink --quiet --out ${scratch}/lease`);
const shop = join(scratch, 'shop');
installShop(shop);
await symlink(root, join(shop, 'node_modules/dsp-harness'));
await symlink(join(root, 'node_modules/express'), join(shop, 'node_modules/express'));
const lostReply = '--nemesis lost-reply --option sim.conditions=calm --time-limit 5';
await dsp(`test --runtime sim ${lostReply} --seed 2 --no-shrink --quiet`, shop);
// Needs PostgreSQL, and `npm install` in the gallery.
const race = '--nemesis none --concurrency 20 --time-limit 0.3 --seed 1';
await dsp(
  `test --runtime sim ${race} --no-shrink --quiet --out ${scratch}/sql`,
  join(root, 'examples/services/lost-update'),
);
const checkout = join(scratch, 'checkout');
await cp(join(root, 'examples/checkout'), checkout, { recursive: true });
await symlink(join(root, 'examples/services/node_modules'), join(checkout, 'node_modules'));
await dsp('init', checkout);
const action = blocksOf('docs/start/tutorial.md').find(({ language }) => language === 'diff');
applyDiff(action!.lines, checkout);
await dsp('explore', checkout);

const pictures: readonly (readonly [name: string, report: string, part: string])[] = [
  ['stale-read', 'run/latest/report.html', '.counterexample'],
  ['stale-read-messages', 'shrunk/latest/report.html', '.space-time'],
  ['cycle', 'cycle.html', '.evidence'],
  ['two-holders', 'lease/latest/report.html', '.periods'],
  ['retried-commit', 'shop/results/latest/report.html', '.sequence'],
  ['interleaving', 'sql/latest/report.html', '.interleaving'],
  ['double-charge', 'checkout/results/latest/report.html', '.interleaving'],
];
const browser = await chromium.launch({
  executablePath: process.env['DSP_CHROMIUM'] ?? '/usr/bin/chromium',
  args: ['--no-sandbox'],
});
try {
  const page = await browser.newPage();
  for (const [name, report, part] of pictures) {
    await page.setViewportSize({ width: part === '.interleaving' ? 1150 : 1000, height: 900 });
    await page.goto(pathToFileURL(join(scratch, report)).href);
    const path = join(root, 'docs', 'pictures', `${name}.png`);
    await page.locator(part).first().screenshot({ path, animations: 'disabled' });
  }
} finally {
  await browser.close();
  await rm(scratch, { recursive: true, force: true });
}
