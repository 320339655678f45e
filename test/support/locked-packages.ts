/**
 * The npm dependencies of fixtures and examples, installed once from `test/fixtures/locks`. The
 * locks leave out dsp-harness, whose entry would change with every dependency of the checkout.
 */
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { execa } from 'execa';

type Versions = Readonly<Record<string, string>>;

const root = resolve(import.meta.dirname, '../..');
const cache = join(root, 'node_modules/.cache/dsp-packages');

/** Folders with a lock, relative to the checkout. */
export const lockedFolders = (): readonly string[] =>
  fs
    .globSync('{examples,test/fixtures}/*/package.json', { cwd: root })
    .map((path) => dirname(path))
    .filter(hasDependencies);

export const lockPathOf = (folder: string): string =>
  join(root, 'test/fixtures/locks', basename(dirname(folder)), basename(folder), lockName);

const lockName = 'package-lock.json';

export function dependenciesOf(folder: string): Versions {
  const { dependencies, devDependencies } = JSON.parse(
    fs.readFileSync(resolve(root, folder, 'package.json'), 'utf8'),
  ) as { dependencies?: Versions; devDependencies?: Versions };
  const all = Object.entries({ ...dependencies, ...devDependencies });
  return Object.fromEntries(all.filter(([name]) => name !== 'dsp-harness'));
}

const hasDependencies = (folder: string): boolean => Object.keys(dependenciesOf(folder)).length > 0;

/**
 * Replaces `node_modules` in `target` with the dependencies of `folder`, and links `harness` as
 * dsp-harness. Files may be hard links into the cache, so they must not be edited.
 */
export async function installLocked(
  folder: string,
  target: string,
  harness: string,
): Promise<void> {
  const modules = join(target, 'node_modules');
  fs.rmSync(modules, { recursive: true, force: true });
  // Behind a symbolic link, packages would also resolve the checkout's own dependencies.
  if (hasDependencies(folder)) linkTree(await cachedModules(folder), modules);
  fs.mkdirSync(join(modules, '.bin'), { recursive: true });
  fs.symlinkSync(harness, join(modules, 'dsp-harness'));
  fs.symlinkSync('../dsp-harness/bin/dsp.js', join(modules, '.bin/dsp'));
}

/** Updates the folder's lock to match its `package.json`. */
export async function updateLock(folder: string): Promise<void> {
  using staged = stage(folder);
  await npm(staged.path, 'install', '--package-lock-only', '--omit-lockfile-registry-resolved');
  fs.cpSync(join(staged.path, lockName), lockPathOf(folder));
}

/** The rename is atomic: parallel callers may both install, but never see a partial tree. */
async function cachedModules(folder: string): Promise<string> {
  const hash = createHash('sha256')
    .update(fs.readFileSync(lockPathOf(folder)))
    .update(JSON.stringify(dependenciesOf(folder)));
  const modules = join(cache, hash.digest('hex').slice(0, 16));
  if (fs.existsSync(modules)) return modules;
  using staged = stage(folder);
  await npm(staged.path, 'ci', '--prefer-offline');
  try {
    fs.renameSync(join(staged.path, 'node_modules'), modules);
  } catch (error) {
    if (!fs.existsSync(modules)) throw error;
  }
  return modules;
}

function stage(folder: string): Disposable & { readonly path: string } {
  fs.mkdirSync(cache, { recursive: true });
  const staged = fs.mkdtempDisposableSync(join(cache, 'staged-'));
  const manifest = { name: 'locked', dependencies: dependenciesOf(folder) };
  fs.writeFileSync(join(staged.path, 'package.json'), JSON.stringify(manifest));
  if (fs.existsSync(lockPathOf(folder))) fs.cpSync(lockPathOf(folder), join(staged.path, lockName));
  return staged;
}

async function npm(cwd: string, ...args: readonly string[]): Promise<void> {
  // `npm run` passes on the checkout's settings, which reject packages with install scripts.
  const env = { npm_config_strict_allow_scripts: 'false' };
  await execa('npm', [...args, '--ignore-scripts', '--no-audit', '--no-fund'], { cwd, env });
}

function linkTree(from: string, to: string): void {
  fs.mkdirSync(to);
  for (const entry of fs.readdirSync(from, { withFileTypes: true })) {
    const source = join(from, entry.name);
    const target = join(to, entry.name);
    if (entry.isDirectory()) linkTree(source, target);
    else if (entry.isSymbolicLink()) fs.symlinkSync(fs.readlinkSync(source), target);
    else linkOrCopy(source, target);
  }
}

function linkOrCopy(source: string, target: string): void {
  try {
    fs.linkSync(source, target);
  } catch {
    // The temporary folder may be on another file system.
    fs.copyFileSync(source, target);
  }
}
