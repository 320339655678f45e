/**
 * Every Node.js service of `examples/services` with its bug and its fix, simulated under the fault
 * that exposes the bug. `npm run examples -- services` sweeps them as processes.
 */
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { readGallery } from '../../scripts/examples/gallery.ts';
import { hasDatabases } from '../support/database-project.ts';
import { expectBugAndFix, flagsByService, installGallery } from '../support/gallery.ts';

const services = flagsByService(true);

test('covers every Node.js service of the gallery', () => {
  const simulated = readGallery().filter(({ build }) => build === undefined);
  expect(Object.keys(services)).toEqual(simulated.map(({ name }) => name));
});

describe.runIf(hasDatabases())('in the simulator', () => {
  let gallery: string;
  beforeAll(async () => {
    const folder = await installGallery();
    gallery = folder.path;
    return () => folder[Symbol.dispose]();
  });

  test.each(Object.entries(services))(
    '%s is invalid, and valid with its fix under the same seed',
    async (service, flags) => {
      await expectBugAndFix(join(gallery, service), `--runtime sim ${flags}`);
    },
  );
});
