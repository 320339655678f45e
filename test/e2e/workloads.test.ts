/**
 * docs/guides/custom-workloads.md as its reader uses it: the example is taken out of the page and
 * run on a real Redis.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { execa } from 'execa';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { filesIn } from '../support/document.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const fileOf = filesIn('docs/guides/custom-workloads.md');
const rhythm = ['--calm-seconds', '2', '--fault-seconds', '1', '--time-limit', '6'];
const shortly = ['--nemesis', 'kill', ...rhythm, '--seed', '1', '--quiet', '--json'];

let project: OwnProject;
beforeAll(async () => {
  project = await ownProject();
  project.write('package.json', '{ "type": "module" }');
  project.write('dsp.config.ts', fileOf('dsp.config.ts'));
  project.write('own.test.ts', fileOf('own.test.ts'));
});
afterAll(() => project[Symbol.dispose]());

async function judged(...args: readonly string[]) {
  const { stdout, exitCode } = await project.dsp('test', ...shortly, ...args);
  return { exitCode, verdict: JSON.parse(stdout) as VerdictFile };
}

describe('the example', () => {
  test('has no type error, and its sessions are typed', async () => {
    expect(await project.typeErrors('dsp.config.ts')).toBe('');
    project.write('typo.config.ts', fileOf('dsp.config.ts').replace('client.sAdd', 'client.sAdds'));
    expect(await project.typeErrors('typo.config.ts')).toContain("'sAdds' does not exist");
  });

  test('loses additions when Redis does not sync its log, and the folder says why', async () => {
    const { exitCode, verdict } = await judged('--option', 'fsync=never');
    expect(verdict).toMatchObject({ verdict: 'invalid', kind: 'safety' });
    expect(verdict.findings[0]).toMatchObject({ type: 'lost-element' });
    expect(exitCode).toBe(1);
    const elsewhere = await project.dspElsewhere('check', `${project.folder}/results/latest`);
    expect(elsewhere.stdout).toMatch(/^invalid \(safety\)/);
  });

  test('keeps them when it does', async () => {
    const { exitCode, verdict } = await judged('--option', 'fsync=always');
    expect(verdict).toMatchObject({ verdict: 'valid' });
    expect(exitCode).toBe(0);
  });

  test('is refused on another system, with the one that it is for', async () => {
    const { stderr, exitCode } = await project.dsp('test', '--system', 'etcd', '--dry-run');
    expect(stderr).toBe(
      'dsp: --workload: sets is for the system redis, not for etcd\n  hint: --system redis',
    );
    expect(exitCode).toBe(64);
  });
});

test('the test of one’s own makes a run and passes', async () => {
  const { stdout, exitCode } = await execa(process.execPath, ['--test', 'own.test.ts'], {
    cwd: project.folder,
    reject: false,
  });
  expect(stdout).toContain('pass 1');
  expect(exitCode).toBe(0);
});
