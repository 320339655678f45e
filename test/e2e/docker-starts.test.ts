import { rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { replicatedLog } from '../../nodes/replicated-log/system.ts';
import { startContainer } from '../../src/runtimes/docker/container.ts';
import { publicImages } from '../../src/runtimes/docker/images.ts';
import { dockerRuntime } from '../../src/runtimes/docker/runtime.ts';
import type { System } from '../../src/core/seams/system.ts';
import { clusterSpec, type SpecChanges } from '../support/cluster-spec.ts';
import { dockerForTests, imagesForTests, leftInDocker } from '../support/docker.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { withServer } from '../support/sole-role.ts';

const docker = await dockerForTests();
const never = new AbortController().signal;

let folder: string;
beforeEach(() => void (folder = freshFolder()));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** A server of the base image that runs the given command, and never answers anybody. */
const server = (...command: readonly string[]): System =>
  withServer(
    { ...replicatedLog, name: 'mute' },
    {
      image: imagesForTests['base'] ?? publicImages.base,
      command: () => command,
      ports: { client: 80, peers: [81] },
      status: () => Promise.reject(new Error('it never answers')),
    },
  );

const start = (system: System, more: SpecChanges = {}) =>
  dockerRuntime({ network: 'host' }).start(
    clusterSpec({ system, runFolder: folder, images: imagesForTests, ...more }),
    never,
  );

const refusal = (message: RegExp | string) => ({
  code: 'environment',
  message: typeof message === 'string' ? message : expect.stringMatching(message),
});

describe.runIf(docker !== undefined)(
  'a start in containers that fails says why, and leaves nothing',
  () => {
    afterEach(async () => expect(await leftInDocker(docker!, folder)).toEqual([]));

    test('an image whose program dies at its start, with its error line', async () => {
      await expect(
        start(server('sh', '-c', 'echo no disk today >&2; exit 3')),
      ).rejects.toMatchObject(
        refusal(/^node n\d exited during startup: exit code 3, after logging "no disk today"$/),
      );
    });

    test('an image without the program', async () => {
      await expect(start(server('no-such-program'))).rejects.toMatchObject(
        refusal(/^the container of node n\d cannot be started: .*no-such-program/),
      );
    });

    test('an image without the program, whose container is removed first', async () => {
      // Forces the race: dsp sees the container exit before its start fails, and then gets a 404.
      const getContainer = (id: string) =>
        Object.assign(docker!.getContainer(id), {
          wait: () => Promise.resolve({ StatusCode: 127 }),
          inspect: () => docker!.getContainer(`gone-${id}`).inspect(),
        });
      const racingDocker = Object.assign(Object.create(docker!), { getContainer });
      const starting = startContainer(racingDocker, {
        name: basename(folder),
        role: 'node n1',
        image: imagesForTests['base'] ?? publicImages.base,
        labels: {},
        network: 'none',
        command: ['no-such-program'],
        output: { stdout: join(folder, 'stdout'), stderr: join(folder, 'stderr') },
      });
      await expect(starting).rejects.toMatchObject(
        refusal(/^the container of node n1 cannot be started: .*no-such-program/),
      );
    });

    test('a port that is never ready', async () => {
      const starting = start(server('sleep', '1000'), { readyTimeoutMs: 1500 });
      await expect(starting).rejects.toMatchObject(
        refusal(/^it never answers: ready or status threw this for node n\d until 1500 ms/),
      );
    });

    test('an image that is not here, and nowhere', async () => {
      const images = { ...imagesForTests, mute: 'localhost/dsp-no-such-image:1' };
      await expect(start(server('true'), { images })).rejects.toMatchObject(
        refusal(
          /^the image localhost\/dsp-no-such-image:1 \(mute\) is not on this machine and cannot be pulled: /,
        ),
      );
    });

    test('a base that has no Node in it cannot become a node', async () => {
      const images = {
        ...imagesForTests,
        base: imagesForTests['toxiproxy'] ?? publicImages.toxiproxy,
      };
      await expect(start(replicatedLog, { images })).rejects.toMatchObject(
        refusal(/^cannot run Node in a container of /),
      );
    });
  },
);

describe('without a Docker that can be used', () => {
  test.each([
    ['unix:///no/such.sock', 'no Docker daemon: /no/such.sock does not exist'],
    ['tcp://127.0.0.1:9', 'no Docker daemon responds at DOCKER_HOST tcp://127.0.0.1:9'],
    ['ssh://docker.example', 'dsp cannot use the Docker daemon at ssh://docker.example'],
  ])('%s: exit 69, one sentence', async (host, sentence) => {
    const args = ['test', '--runtime', 'docker', '--out', folder];
    const { exitCode, stderr } = await dsp(args, { DOCKER_HOST: host });
    expect(exitCode, stderr).toBe(69);
    expect(stderr).toContain(sentence);
    expect(stderr).not.toMatch(/^\s+at /m);
  });

  test('--toxiproxy with containers: exit 64, and what to say instead', async () => {
    const args = ['test', '--runtime', 'docker', '--toxiproxy', 'embedded', '--out', folder];
    const { exitCode, stderr } = await dsp(args);
    expect([exitCode, stderr]).toEqual([64, expect.stringContaining('--image toxiproxy=IMAGE')]);
  });
});
