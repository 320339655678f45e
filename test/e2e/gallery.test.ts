/**
 * Every service of `examples/services` with its bug and its fix, in the simulator under the fault
 * that exposes the bug. `npm run examples -- services` runs them as processes under all faults.
 */
import { cpSync } from 'node:fs';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, test } from 'vitest';
import { galleryFolder, readGallery } from '../../scripts/examples/gallery.ts';
import { temporaryFolder } from '../../src/runtimes/leftovers/temporary-folder.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { builtPackage } from '../support/built.ts';
import { hasDatabases } from '../support/database-project.ts';
import { launcher } from '../support/dsp.ts';
import { installLocked } from '../support/locked-packages.ts';

const race = '--nemesis none --time-limit 1';
const under = (nemesis: string): string =>
  `--nemesis ${nemesis} --calm-seconds 0.3 --fault-seconds 1.5 --time-limit 2.5 --rate 50`;

const flagsByService: Readonly<Record<string, string>> = {
  'check-then-insert': race,
  'dropped-at-sigterm': under('restart'),
  'expiring-lock': under('pause'),
  'job-not-idempotent': under('lost-reply'),
  'lost-update': race,
  'no-idempotency-key': under('lost-reply'),
  'no-outbox': under('lost-reply'),
  'retried-commit': under('lost-reply'),
  'stale-cache': under('lost-reply'),
  'write-skew': race,
};

test('covers every service of the gallery', () => {
  expect(Object.keys(flagsByService)).toEqual(readGallery().map(({ name }) => name));
});

describe.runIf(hasDatabases())('in the simulator', () => {
  let gallery: string;
  beforeAll(async () => {
    const folder = temporaryFolder();
    gallery = folder.path;
    const filter = (path: string): boolean => !['node_modules', 'results'].includes(basename(path));
    cpSync(galleryFolder, gallery, { recursive: true, filter });
    await installLocked('examples/services', gallery, builtPackage);
    return () => folder[Symbol.dispose]();
  });

  async function verdictOf(service: string, flags: string): Promise<VerdictFile> {
    const args = `test --runtime sim --recovery-bound-seconds 15 --quiet --json ${flags}`.split(
      ' ',
    );
    const options = { cwd: join(gallery, service), reject: false };
    const { stdout, stderr } = await execa(process.execPath, [launcher, ...args], options);
    expect(stdout, stderr).not.toBe('');
    return JSON.parse(stdout) as VerdictFile;
  }

  test.each(Object.entries(flagsByService))(
    '%s is invalid, and valid with its fix under the same seed',
    async (service, flags) => {
      // A seed repeats only with the same database versions, so a miss tries the next one.
      let seed = 0;
      let bug: VerdictFile;
      do bug = await verdictOf(service, `${flags} --seed ${++seed}`);
      while (bug.verdict !== 'invalid' && seed < 5);
      expect(bug, bug.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
      const fix = await verdictOf(service, `${flags} --seed ${seed} --option fixed=true`);
      expect(fix, fix.summary).toMatchObject({ verdict: 'valid' });
    },
  );
});
