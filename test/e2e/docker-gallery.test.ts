/**
 * Every service of `examples/services` with its bug and its fix, in containers. The build has no
 * network, so the locked packages replace the Dockerfile's `npm install`. Without a registry,
 * `scripts/make-images --databases` provides the images of the databases.
 */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, test } from 'vitest';
import { dockerForTests, leftInDocker } from '../support/docker.ts';
import { expectBugAndFix, flagsByService, installGallery } from '../support/gallery.ts';
import { serviceImage } from '../support/ledger-project.ts';

const docker = await dockerForTests();
const base = `dsp-test-gallery:${process.pid}`;

const edit = (path: string, change: (text: string) => string): void =>
  writeFileSync(path, change(readFileSync(path, 'utf8')));

describe.runIf(docker)('in containers', { tags: 'full' }, () => {
  let gallery: string;
  beforeAll(async () => {
    const folder = await installGallery();
    gallery = folder.path;
    const input = `FROM ${serviceImage}\nLABEL dsp-test=${base}\nCOPY . /app/node_modules\n`;
    await execa('docker', ['build', '--tag', base, '--file', '-', join(gallery, 'node_modules')], {
      input,
    });
    edit(join(gallery, 'Dockerfile'), (text) =>
      text.replace(/^FROM .*/m, `FROM ${base}`).replace(/^RUN npm .*/m, ''),
    );
    for (const file of globSync('*/compose.yaml', { cwd: gallery }))
      edit(join(gallery, file), (text) =>
        text.replaceAll(
          /(?<=image: )(postgres|redis):\S+/g,
          (image, name: string) => process.env[`DSP_TEST_${name.toUpperCase()}_IMAGE`] ?? image,
        ),
      );
    return async () => {
      folder[Symbol.dispose]();
      await execa('docker', [
        'image',
        'prune',
        '--all',
        '--force',
        `--filter=label=dsp-test=${base}`,
      ]);
    };
  }, 600_000);

  test.each(Object.entries(flagsByService(6)))(
    '%s is invalid, and valid with its fix',
    async (service, flags) => {
      await expectBugAndFix(join(gallery, service), `--runtime docker ${flags}`);
      expect(await leftInDocker(docker!, gallery)).toEqual([]);
    },
    600_000,
  );
});
