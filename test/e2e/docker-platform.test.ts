/** A role's `platform` decides which image is pulled, built and run. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { replicatedLog } from '../../nodes/replicated-log/system.ts';
import type { Role } from '../../src/core/seams/role.ts';
import { publicImages } from '../../src/runtimes/docker/images.ts';
import { roleImages } from '../../src/runtimes/docker/role-images.ts';
import { dockerRuntime } from '../../src/runtimes/docker/runtime.ts';
import { clusterSpec } from '../support/cluster-spec.ts';
import { dockerForTests, imagesForTests, leftInDocker } from '../support/docker.ts';
import { freshFolder } from '../support/dsp.ts';
import { withServer } from '../support/sole-role.ts';

const docker = await dockerForTests();
const never = new AbortController().signal;
const base = imagesForTests['base'] ?? publicImages.base;
const ownPlatform = process.arch === 'arm64' ? 'linux/arm64' : 'linux/amd64';
const otherPlatform = 'linux/s390x';

let folder: string;
beforeEach(() => void (folder = freshFolder()));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** A system whose server says that it has started, and exits. */
function specOf(role: Partial<Role>, images: Readonly<Record<string, string>> = {}) {
  const system = withServer(
    { ...replicatedLog, name: 'brief' },
    {
      command: () => ['sh', '-c', 'echo it started >&2; exit 3'],
      ports: { client: 80, peers: [81] },
      status: () => Promise.reject(new Error('it is never ready')),
      ...role,
    },
  );
  return clusterSpec({ system, runFolder: folder, images: { ...imagesForTests, ...images } });
}

const start = (role: Partial<Role>, images?: Readonly<Record<string, string>>) =>
  dockerRuntime({ network: 'host' }).start(specOf(role, images), never);

const digestOf = (text: string): string =>
  `sha256:${createHash('sha256').update(text).digest('hex')}`;

/** A registry that lists one image for two platforms, has neither, and records the requests. */
async function registryOnLoopback(): Promise<{ image: string; requested: readonly string[] }> {
  const mediaType = 'application/vnd.docker.distribution.manifest.list.v2+json';
  const manifests = [ownPlatform, otherPlatform].map((platform) => ({
    mediaType: 'application/vnd.docker.distribution.manifest.v2+json',
    size: platform.length,
    digest: digestOf(platform),
    platform: { os: 'linux', architecture: platform.split('/')[1] },
  }));
  const list = JSON.stringify({ schemaVersion: 2, mediaType, manifests });
  const listPaths = new Set(['/v2/', '/v2/app/manifests/1', `/v2/app/manifests/${digestOf(list)}`]);
  const requested: string[] = [];
  const server = createServer(({ url = '' }, response) => {
    requested.push(url);
    if (!listPaths.has(url)) return void response.writeHead(404).end();
    response.writeHead(200, {
      'content-type': mediaType,
      'content-length': list.length,
      'docker-content-digest': digestOf(list),
    });
    response.end(list);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server[Symbol.asyncDispose]());
  return { image: `127.0.0.1:${(server.address() as AddressInfo).port}/app:1`, requested };
}

describe.runIf(docker !== undefined)('a role with a platform', () => {
  afterEach(async () => expect(await leftInDocker(docker!, folder)).toEqual([]));

  test('starts from an image of that platform', async () => {
    await expect(start({ image: base, platform: ownPlatform })).rejects.toThrow('it started');
  });

  test('does not start from an image of another one, and is told how to get its own', async () => {
    await expect(start({ image: base, platform: otherPlatform })).rejects.toMatchObject({
      code: 'environment',
      message: expect.stringContaining(otherPlatform),
      hint: expect.stringContaining(`docker pull --platform ${otherPlatform} ${base}`),
    });
  });

  test('starts from any image that --image names', async () => {
    const starting = start({ image: 'unused', platform: otherPlatform }, { brief: base });
    await expect(starting).rejects.toThrow('it started');
  });

  test.each([otherPlatform, ownPlatform])('pulls the image for %s', async (platform) => {
    const { image, requested } = await registryOnLoopback();
    await expect(start({ image, platform })).rejects.toThrow(`the image ${image} (brief)`);
    const pulled = [ownPlatform, otherPlatform].filter((each) =>
      requested.includes(`/v2/app/manifests/${digestOf(each)}`),
    );
    expect(pulled).toEqual([platform]);
  });

  test('builds its image for that platform', async () => {
    writeFileSync(join(folder, 'Dockerfile'), 'FROM scratch\nCOPY Dockerfile /\n');
    const spec = specOf({ build: { context: folder }, platform: otherPlatform });
    const [built] = (await roleImages(docker!, spec, Promise.resolve(base), never)).values();
    const image = docker!.getImage(built!.current);
    onTestFinished(async () => void (await image.remove()));
    expect(await image.inspect()).toMatchObject({ Architecture: 's390x' });
  });
});
