/** The example of docs/guides/rules.md, with its real library and a real etcd. */
import { cpSync, rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { missingPrograms } from '../../src/cli/init/programs.ts';
import { builtPackage } from '../support/built.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { installLocked } from '../support/locked-packages.ts';
import { isAvailable } from '../support/needs.ts';
import { hasNetworks } from '../support/networks.ts';

const example = 'examples/leader-election';
const problem = missingPrograms(['etcd']).length > 0 ? 'etcd is missing' : undefined;

describe.runIf(hasNetworks && isAvailable('etcd', problem))(example, { timeout: 300_000 }, () => {
  const project = freshFolder();
  const files = `--config ${project}/dsp.config.ts --out ${project}/results`;
  const sweep = `sweep ${files} --seed 1 --only cut-holder:one-holder`;

  beforeAll(async () => {
    cpSync(example, project, { recursive: true });
    await installLocked(example, project, builtPackage);
  }, 120_000);
  afterAll(() => rmSync(project, { recursive: true, force: true }));

  test('a tryout counts each of the three lines, also the one that has not come', async () => {
    const { stdout } = await dsp(`try --config ${project}/dsp.config.ts`);
    expect(stdout).toMatch(/✓ events +1 lock-acquired, \d+ lock-used, 0 lock-released/);
  });

  test('a leader that waits for the library to report its loss works beside its successor', async () => {
    const { stdout, exitCode } = await dsp(sweep);
    expect(stdout).toMatch(/invalid \(safety\): in step cut-holder:one-holder, two holders/);
    expect(stdout).toContain('> sending reminders');
    expect(exitCode).toBe(1);
  });

  test('a leader that asks etcd before each piece of work passes', async () => {
    const { stdout, exitCode } = await dsp(`${sweep} --option confirm=on`);
    expect(stdout).toMatch(/^valid: 2 of 2 steps passed/m);
    expect(exitCode).toBe(0);
  });
});
