/** The gallery's services in Python, Go and Java as processes: the bug, its picture and its fix. */
import { beforeAll, describe, expect, test } from 'vitest';
import { readGallery } from '../../scripts/examples/gallery.ts';
import { hasDatabases } from '../support/database-project.ts';
import {
  buildService,
  expectBugAndFix,
  flagsByService,
  installGallery,
} from '../support/gallery.ts';
import {
  expectLostUpdate,
  expectRetriedCommit,
  expectWriteSkew,
} from '../support/gallery-pictures.ts';
import { hasProgram } from '../support/needs.ts';

/** `bug` names the Node.js service with the same bug, whose faults expose it. */
const services = [
  {
    name: 'billing',
    bug: 'retried-commit',
    expectPicture: expectRetriedCommit,
    canBuild: hasProgram('java', 'javac') && hasProgram('java', 'mvn'),
  },
  {
    name: 'on-call',
    bug: 'write-skew',
    expectPicture: expectWriteSkew,
    canBuild: hasProgram('go', 'go', 'version'),
  },
  {
    name: 'warehouse',
    bug: 'lost-update',
    expectPicture: expectLostUpdate,
    canBuild: hasProgram('python', 'python3'),
  },
];

test('covers every service of the gallery that cannot be simulated', () => {
  const built = readGallery().filter(({ build }) => build !== undefined);
  expect(services.map(({ name }) => name)).toEqual(built.map(({ name }) => name));
});

describe.runIf(hasDatabases())('as processes', { tags: 'full' }, () => {
  let gallery: string;
  beforeAll(async () => {
    const folder = await installGallery();
    gallery = folder.path;
    return () => folder[Symbol.dispose]();
  });

  for (const { name, bug, expectPicture, canBuild } of services)
    test.runIf(canBuild)(
      `${name} shows the statements of its bug, and is valid with its fix`,
      async () => {
        const folder = await buildService(gallery, name);
        expectPicture(await expectBugAndFix(folder, flagsByService(false)[bug]!));
      },
      600_000,
    );
});
