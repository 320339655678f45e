/** A service with its database, a migration and a worker, in every runtime. */
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { publicImages } from '../../src/runtimes/docker/images.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dockerForTests, imagesForTests, leftInDocker } from '../support/docker.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { hasNetworks } from '../support/networks.ts';

const docker = await dockerForTests();
let out: string;
beforeAll(() => void (out = freshFolder()));
afterAll(() => rmSync(out, { recursive: true, force: true }));

const shop = '--config test/fixtures/roles/dsp.config.ts --seed 1';
const short = '--time-limit 4 --fault-seconds 0.5-1 --calm-seconds 1-1.5';
const run = (flags: string) => dsp(`test ${shop} ${flags} --out ${out} --json`);

async function verdictOf(flags: string): Promise<VerdictFile> {
  const { stdout, stderr } = await run(flags);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as VerdictFile;
}

async function expectValid(flags: string): Promise<void> {
  const { verdict, summary } = await verdictOf(flags);
  expect(verdict, summary).toBe('valid');
}

describe('in the simulator', () => {
  test('instances that exit while their database is down are started again', async () => {
    await expectValid('--runtime sim --nemesis kill --option kill.target=all --time-limit 12');
    await expectValid('--runtime sim --nemesis kill,partition,pause --time-limit 20');
  });

  test('a service that acknowledges what its database has not stored is invalid', async () => {
    const hasty = '--option mode=hasty --option kill.target=db --no-shrink';
    expect(await verdictOf(`--runtime sim --nemesis kill ${short} ${hasty}`)).toMatchObject({
      verdict: 'invalid',
      kind: 'safety',
      summary: expect.stringContaining('lost') as string,
    });
  });

  test.each(['kill', 'clock'])('%s of a database that is not used proves nothing', async (f) => {
    const flags = `--runtime sim --nemesis ${f} --option ${f}.target=spare ${short}`;
    expect(await verdictOf(flags)).toMatchObject({
      verdict: 'unknown',
      summary: expect.stringContaining('no other role exchanged traffic with spare') as string,
    });
  });

  test('a failed migration is an error of the environment, with its message', async () => {
    const { exitCode, stdout } = await run('--runtime sim --option mode=bad-migration');
    expect(exitCode).toBe(69);
    expect(stdout).toMatch(/job migrate failed with exit code 1: .*does not exist/);
  });
});

describe('as processes', () => {
  test('the service survives kills of its database', () =>
    expectValid(`--nemesis kill --option kill.target=db ${short}`));

  test.runIf(hasNetworks)(
    'a host name that no role has is named with those that exist',
    async () => {
      const { exitCode, stdout } = await run('--option mode=wrong-host');
      expect(exitCode).toBe(69);
      expect(stdout).toContain('postgres.invalid');
      expect(stdout).toContain('there are db, database, spare, api');
    },
  );
});

describe.runIf(docker !== undefined)('in containers', () => {
  const image = imagesForTests['base'] ?? publicImages.base;
  const images = ['db', 'spare', 'migrate', 'api', 'worker'].map(
    (role) => `--image ${role}=${image}`,
  );
  const others = Object.entries(imagesForTests).map(([name, each]) => `--image ${name}=${each}`);

  test('the service survives a cut from its database, and nothing is left', async () => {
    const cut = '--nemesis partition --option partition.groups=api-1/db';
    const flags = `--runtime docker --network host ${[...images, ...others].join(' ')}`;
    await expectValid(`${flags} ${cut} ${short}`);
    expect(await leftInDocker(docker!, out)).toEqual([]);
  });
});
