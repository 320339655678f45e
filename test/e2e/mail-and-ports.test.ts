/** Services that find each other by DNS, send mail, and listen at undeclared ports. */
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { readPlan } from '../../src/store/read-run.ts';
import { dockerForTests, imagesForTests } from '../support/docker.ts';
import { dsp, isolatedFolder } from '../support/dsp.ts';
import { hasContainerNetworks, hasNetworks } from '../support/networks.ts';

const hasDocker = (await dockerForTests()) !== undefined && hasContainerNetworks;
const { base = 'node:26-slim' } = imagesForTests;
const images = Object.entries({ ...imagesForTests, api: base, audit: base });

let folder: string;
beforeEach(() => {
  const isolated = isolatedFolder();
  folder = isolated.folder;
  return isolated.remove;
});

async function run(name: string, flags: string, env: Record<string, string> = {}) {
  const config = `--config test/fixtures/signups/dsp.config.ts --system ${name} --workload ${name}`;
  const { exitCode, stdout, stderr } = await dsp(
    `test ${config} --seed 1 --nemesis none --no-shrink --out ${folder} ${flags}`,
    { DSP_IMAGE: images.map((pair) => pair.join('=')).join(), ...env },
  );
  return { exitCode, output: `${stderr}${stdout}`.replaceAll(/\s+/g, ' ') };
}

describe('sim', () => {
  test('one mail for each action is valid, and the run repeats', async () => {
    const { exitCode, output } = await run('mail', '--runtime sim --check-determinism');
    expect(exitCode, output).toBe(0);
  });

  test('a mail that is sent twice is found', async () => {
    const { exitCode, output } = await run('mail', '--runtime sim', { TWICE: '1' });
    expect(exitCode, output).toBe(1);
    expect(output).toMatch(/twice|2 times|more than once/);
  });

  test('an undeclared port is named', async () => {
    const { exitCode, output } = await run('ports', '--runtime sim');
    expect(exitCode, output).toBe(0);
    expect(output).toContain('audit listens at 3000 without links');
  });
});

for (const [runtime, canRun, options] of [
  ['process', hasNetworks, {}],
  ['docker', hasDocker, { tags: 'full' }],
] as const)
  describe.runIf(canRun)(runtime, () => {
    const flags = `--runtime ${runtime} --network own`;

    test('nodemailer finds the sink by DNS, and once reads its messages', options, async () => {
      const { exitCode, output } = await run('mail', flags);
      expect(exitCode, output).toBe(0);
    });

    test('a service gets links for an undeclared port', { tags: 'full' }, async () => {
      const { exitCode, output } = await run('ports', flags);
      expect(exitCode, output).toBe(0);
      expect(output).not.toContain('without links');
      const audit = readPlan(join(folder, 'latest')).roles!.find(({ name }) => name === 'audit');
      expect(audit).toMatchObject({ listens: true, foundPorts: [3000] });
    });
  });
