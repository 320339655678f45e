/** Runs the services of `examples/services`, each under the fault that exposes its bug. */
import { cpSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { galleryFolder, readGallery } from '../../scripts/examples/gallery.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { builtPackage } from './built.ts';
import { launcher } from './dsp.ts';
import { firstViolation } from './find-bug.ts';
import { installLocked } from './locked-packages.ts';

export function flagsByService(isSimulated: boolean): Readonly<Record<string, string>> {
  const race = `--nemesis none --concurrency 20 --time-limit ${isSimulated ? 1 : 3}`;
  const under = (nemesis: string, seconds = isSimulated ? 2.5 : 6, calm = 0.3): string =>
    `--nemesis ${nemesis} --concurrency 20 --calm-seconds ${calm} --fault-seconds 1.5 --time-limit ${seconds} --rate 50`;
  return {
    'check-then-insert': race,
    'dropped-at-sigterm': under('restart'),
    // Real nodes need time between pauses to work off the requests that wait for the lock.
    'expiring-lock': isSimulated ? under('pause') : under('pause', 8, 2),
    'job-not-idempotent': under('lost-reply'),
    'lost-update': race,
    'no-idempotency-key': under('lost-reply'),
    'no-outbox': under('lost-reply'),
    'retried-commit': under('lost-reply'),
    'stale-cache': under('lost-reply'),
    'write-skew': race,
  };
}

export async function installGallery(): Promise<Disposable & { readonly path: string }> {
  // The paths of `temporaryFolder` have colons, and Python creates no virtual environment there.
  const folder = mkdtempDisposableSync(join(tmpdir(), 'gallery-'));
  const generated = new Set(['node_modules', 'results', '.venv', 'target']);
  const filter = (path: string): boolean => !generated.has(basename(path));
  cpSync(galleryFolder, folder.path, { recursive: true, filter });
  await installLocked('examples/services', folder.path, builtPackage);
  return folder;
}

/** Builds a service that is not in Node.js, in a copy of the gallery. Returns its folder. */
export async function buildService(gallery: string, service: string): Promise<string> {
  const cwd = join(gallery, service);
  await execa('sh', ['-c', readGallery().find(({ name }) => name === service)!.build!], { cwd });
  return cwd;
}

/** Returns the verdict on the bug. The fix runs once, with the seed that showed the bug. */
export async function expectBugAndFix(folder: string, flags: string): Promise<VerdictFile> {
  let lastSeed = 0;
  // Even a simulation repeats a seed only with the same versions of the databases.
  const bug = await firstViolation((seed) => {
    lastSeed = seed;
    return verdictOf(folder, `${flags} --seed ${seed}`);
  });
  expect(bug, bug.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
  const fix = await verdictOf(folder, `${flags} --seed ${lastSeed} --option fixed=true`);
  expect(fix, fix.summary).toMatchObject({ verdict: 'valid' });
  return bug;
}

export async function verdictOf(
  cwd: string,
  flags: string,
  command = 'test',
): Promise<VerdictFile> {
  const args = [
    launcher,
    ...`${command} --recovery-bound-seconds 15 --quiet --json ${flags}`.split(' '),
  ];
  const { stdout, stderr } = await execa(process.execPath, args, { cwd, reject: false });
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as VerdictFile;
}
