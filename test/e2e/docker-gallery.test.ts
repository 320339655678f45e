/**
 * The gallery's services in Node.js and Go with their bugs and fixes, in containers. The build has
 * no network, so packages are installed and programs compiled on the host. Without a registry,
 * `scripts/make-images --databases` provides the images of the databases.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, test } from 'vitest';
import { readProject } from '../../src/compose/project/project.ts';
import { dockerForTests, imagesForTests, leftInDocker } from '../support/docker.ts';
import {
  buildService,
  expectBugAndFix,
  flagsByService,
  installGallery,
} from '../support/gallery.ts';
import { expectWriteSkew } from '../support/gallery-pictures.ts';
import { serviceImage } from '../support/ledger-project.ts';
import { hasProgram } from '../support/needs.ts';

const docker = await dockerForTests();
const base = `dsp-test-gallery:${process.pid}`;

function imageFlags(folder: string): string {
  const standIns = readProject('compose.yaml', folder).services.map(({ name, image = '' }) => [
    name,
    process.env[`DSP_TEST_${image.replace(/:.*/, '').toUpperCase()}_IMAGE`],
  ]);
  return [...Object.entries(imagesForTests), ...standIns]
    .map(([name, image]) => (image && name !== 'etcd' ? ` --image ${name}=${image}` : ''))
    .join('');
}

describe.runIf(docker)('in containers', { tags: 'full' }, () => {
  let gallery: string;
  beforeAll(async () => {
    const folder = await installGallery();
    gallery = folder.path;
    const input = `FROM ${serviceImage}\nLABEL dsp-test=${base}\nCOPY . /app/node_modules\n`;
    await execa('docker', ['build', '--tag', base, '--file', '-', join(gallery, 'node_modules')], {
      input,
    });
    const dockerfile = join(gallery, 'Dockerfile');
    const text = readFileSync(dockerfile, 'utf8').replace(/^RUN npm .*/m, '');
    writeFileSync(dockerfile, text.replace(/^FROM .*/m, `FROM ${base}`));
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

  test.each(Object.entries(flagsByService(false)))(
    '%s is invalid, and valid with its fix',
    async (service, flags) => {
      const folder = join(gallery, service);
      await expectBugAndFix(folder, `--runtime docker ${flags}${imageFlags(folder)}`);
      expect(await leftInDocker(docker!, folder)).toEqual([]);
    },
    600_000,
  );

  test.runIf(hasProgram('go', 'go', 'version'))(
    'on-call shows the statements that conflict',
    async () => {
      const folder = await buildService(gallery, 'on-call');
      const dockerfile = join(folder, 'Dockerfile');
      const lastStage = readFileSync(dockerfile, 'utf8')
        .split(/^FROM .*/m)
        .at(-1)!;
      writeFileSync(dockerfile, `FROM ${base}${lastStage.replace('--from=build /src/', '')}`);
      const flags = `--runtime docker ${flagsByService(false)['write-skew']}${imageFlags(folder)}`;
      expectWriteSkew(await expectBugAndFix(folder, flags));
      expect(await leftInDocker(docker!, folder)).toEqual([]);
    },
    600_000,
  );
});
