/** Plain sweeps of the gallery's Node.js services, simulated. Its README names the right steps. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { galleryFolder, readGallery } from '../../scripts/examples/gallery.ts';
import { hasDatabases } from '../support/database-project.ts';
import { installGallery, verdictOf } from '../support/gallery.ts';

const services = readGallery().filter(({ build }) => build === undefined);
const lines = readFileSync(new URL('README.md', galleryFolder), 'utf8').split('\n');
const flags = '--runtime sim --seed 1 --no-shrink';

function stepsThatFind(service: string): string[] {
  const row = lines.find((line) => line.startsWith(`| [${service}]`))!;
  return row.split(' | ')[3]!.replaceAll('`', '').split(', ');
}

describe.runIf(hasDatabases())('a sweep', { tags: 'full', timeout: 600_000 }, () => {
  let gallery: string;
  beforeAll(async () => {
    const folder = await installGallery();
    gallery = folder.path;
    return () => folder[Symbol.dispose]();
  });

  test.each(services)('finds $name in its step, which the fix passes', async ({ name }) => {
    const folder = join(gallery, name);
    const bug = await verdictOf(folder, flags);
    expect(bug, bug.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
    const { step } = bug.findings[0]!;
    expect(stepsThatFind(name)).toContain(step);
    const fix = await verdictOf(folder, `${flags} --option fixed=true --option sweep.only=${step}`);
    expect(fix.verdict, fix.summary).toBe('valid');
  });
});
