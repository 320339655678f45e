/**
 * Takes the manual's pictures from real reports, in a headless Chromium:
 * `node scripts/docs-pictures.ts [NAME…]`. Without names, it takes all of them.
 *
 * Simulated runs repeat exactly. `first-screen` is of real processes, so after retaking it, paste
 * the printed verdict into docs/guides/report.md.
 */
import { cp, mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { chromium } from 'playwright-core';
import { installShop } from '../test/support/shop.ts';
import { applyDiff, blocksOf } from '../test/support/walkthrough.ts';

interface Picture {
  /** Runs dsp in an empty folder, and returns the path of the report. */
  writeReport(folder: string): Promise<string>;
  /** The element to photograph. Without it, the picture is of the whole window. */
  readonly selector?: string;
  readonly widthPx?: number;
}

const root = fileURLToPath(new URL('..', import.meta.url));

const pictures: Readonly<Record<string, Picture>> = {
  'first-screen': { writeReport: partitionedStore, widthPx: 1150 },
  overview: { writeReport: sweptEtcd, selector: '.overview', widthPx: 1150 },
  'stale-read': { writeReport: staleRead, selector: '.counterexample' },
  'stale-read-messages': { writeReport: shrunkStaleRead, selector: '.space-time' },
  cycle: { writeReport: readSkew, selector: '.evidence' },
  'two-holders': { writeReport: twoHolders, selector: '.periods' },
  'retried-commit': { writeReport: retriedCommit, selector: '.sequence' },
  interleaving: { writeReport: lostUpdate, selector: '.interleaving', widthPx: 1150 },
  'double-charge': { writeReport: doubleCharge, selector: '.interleaving', widthPx: 1150 },
};

const allNames = Object.keys(pictures);
const names = process.argv.length > 2 ? process.argv.slice(2) : allNames;
if (names.some((name) => !allNames.includes(name)))
  throw new Error(`the pictures are ${allNames.join(', ')}`);
for (const name of names) await takePicture(name, pictures[name]!);

async function takePicture(name: string, picture: Picture): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'dsp-pictures-'));
  try {
    const report = await picture.writeReport(folder);
    await using browser = await chromium.launch({
      executablePath: process.env['DSP_CHROMIUM'] ?? '/usr/bin/chromium',
      args: ['--no-sandbox'],
    });
    const { selector, widthPx = 1000 } = picture;
    const page = await browser.newPage({ viewport: { width: widthPx, height: 900 } });
    await page.goto(pathToFileURL(report).href);
    const subject = selector === undefined ? page : page.locator(selector).first();
    const path = join(root, 'docs', 'pictures', `${name}.png`);
    await subject.screenshot({ path, animations: 'disabled' });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function partitionedStore(folder: string): Promise<string> {
  await cp(join(root, 'examples/tutorial'), folder, { recursive: true });
  await writeFile(join(folder, 'package.json'), '{ "type": "module" }');
  await mkdir(join(folder, 'node_modules'), { recursive: true });
  await symlink(root, join(folder, 'node_modules/dsp-harness'));
  return reportOf('test --nemesis partition --seed 1', folder);
}

/** Needs etcd, and the privileges for disk faults. */
function sweptEtcd(folder: string): Promise<string> {
  return reportOf(
    'sweep --system etcd --nodes 3 --workload register --depth first --seed 1',
    folder,
  );
}

function staleRead(folder: string): Promise<string> {
  const bug = 'leader-and-followers/stale-leader-reads';
  return simulate(`--nemesis partition --bug ${bug} --seed 1`, folder);
}

async function shrunkStaleRead(folder: string): Promise<string> {
  await staleRead(folder);
  return reportOf('shrink latest', folder);
}

async function readSkew(folder: string): Promise<string> {
  const history = 'test/fixtures/histories/read-skew.jsonl';
  const report = join(folder, 'cycle.html');
  await dsp(`check ${history} --checker list-append --report ${report}`, root);
  return report;
}

function twoHolders(folder: string): Promise<string> {
  return simulate('--nemesis clock --bug lease/wall-clock-expiry --seed 2', folder);
}

async function retriedCommit(folder: string): Promise<string> {
  const shop = join(folder, 'shop');
  installShop(shop);
  await symlink(root, join(shop, 'node_modules/dsp-harness'));
  await symlink(join(root, 'node_modules/express'), join(shop, 'node_modules/express'));
  return simulate(
    '--nemesis lost-reply --option sim.conditions=calm --time-limit 5 --seed 2',
    shop,
  );
}

/** Needs PostgreSQL, and `npm install` in examples/services. So does `doubleCharge`. */
function lostUpdate(folder: string): Promise<string> {
  const flags = '--nemesis none --concurrency 20 --time-limit 0.3 --seed 1';
  return simulate(flags, folder, join(root, 'examples/services/lost-update'));
}

async function doubleCharge(folder: string): Promise<string> {
  const checkout = join(folder, 'checkout');
  await cp(join(root, 'examples/checkout'), checkout, { recursive: true });
  await symlink(join(root, 'examples/services/node_modules'), join(checkout, 'node_modules'));
  await dsp('init', checkout);
  const action = blocksOf('docs/start/tutorial.md').find(({ language }) => language === 'diff');
  applyDiff(action!.lines, checkout);
  return reportOf('explore', checkout);
}

function simulate(flags: string, folder: string, cwd = folder): Promise<string> {
  return reportOf(`test --runtime sim --no-shrink ${flags}`, folder, cwd);
}

/** Runs a command with its results in `folder`, and returns the path of its report. */
async function reportOf(command: string, folder: string, cwd = folder): Promise<string> {
  const results = join(folder, 'results');
  await dsp(`${command} --quiet --out ${relative(cwd, results)}`, cwd);
  return join(results, 'latest/report.html');
}

/** Ignores the exit status, because most of these runs are meant to fail. */
async function dsp(command: string, cwd: string): Promise<void> {
  const args = [join(root, 'bin/dsp.js'), ...command.split(' ')];
  await execa(process.execPath, args, { cwd, reject: false, stdio: 'inherit' });
}
