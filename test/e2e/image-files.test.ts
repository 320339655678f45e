/**
 * Two replicas with a common volume, a job that writes their key, and files that `COPY` moves. The
 * service saves its work at SIGTERM, which the shell of its `CMD` does not pass on.
 */
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dockerForTests, leftInDocker } from '../support/docker.ts';
import { launcher } from '../support/dsp.ts';
import { serviceImage } from '../support/ledger-project.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject } from '../support/own-project.ts';

const docker = await dockerForTests();

async function onceUnderRestarts(runtime: string, hasExec: boolean) {
  using project = await ownProject([]);
  const { folder } = project;
  cpSync(new URL('../fixtures/image-files', import.meta.url), folder, { recursive: true });
  const dockerfile = readFileSync(join(folder, 'Dockerfile'), 'utf8');
  if (hasExec) project.write('Dockerfile', dockerfile.replace('CMD ', 'CMD exec '));
  const flags = `--runtime ${runtime} --recovery-bound-seconds ${hasExec ? 30 : 5} --seed 1 --no-shrink --json`;
  const env = { BASE: serviceImage, GRACE: hasExec ? '30s' : '1s' };
  const args = [launcher, 'test', ...flags.split(' ')];
  const { stdout, stderr } = await execa(process.execPath, args, {
    cwd: folder,
    env,
    reject: false,
  });
  expect([join(folder, 'keys'), '/dsp-test-ids'].filter((path) => existsSync(path))).toEqual([]);
  if (docker) expect(await leftInDocker(docker, folder)).toEqual([]);
  const { checks = [] } = JSON.parse(stdout || '{}') as Partial<VerdictFile>;
  return {
    once: checks.find(({ checker }) => checker === 'once')?.verdict,
    output: stdout + stderr,
  };
}

describe.each([
  ['sim', true, []],
  ['process', hasNetworks, ['full']],
  ['docker', docker !== undefined, ['full']],
])('under --runtime %s', (runtime, canRun, tags) => {
  test.runIf(canRun)('a shell-form CMD loses work at a deployment', { tags }, async () => {
    const { once, output } = await onceUnderRestarts(runtime, false);
    expect(once, output).toMatchObject({ verdict: 'invalid' });
    expect(output).toContain('ended by SIGKILL after the grace period');
  });

  test.runIf(canRun)('with exec, each replica has the work of both', async () => {
    const { once, output } = await onceUnderRestarts(runtime, true);
    expect(once, output).toMatchObject({ verdict: 'valid' });
    expect(output).toContain('ended with exit code 0');
  });
});
