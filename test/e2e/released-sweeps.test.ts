/** Sweeps of an earlier version, and the tests that it wrote from them, run as today's do. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { currentRules } from '../../src/core/model/rules.ts';
import { readPlan, readVerdict } from '../../src/store/read-run.ts';
import { type OwnProject, ownProject } from '../support/own-project.ts';

const note = 'this plan is from an earlier version of dsp';
const latest = 'results/latest';

let project: OwnProject;
beforeAll(async () => {
  project = await ownProject(['vitest']);
  project.write('package.json', '{"type":"module"}');
  cpSync('test/fixtures/old-sweeps', project.folder, { recursive: true });
  await execa('tar', ['-xzf', 'a8354b56.tar.gz'], { cwd: project.folder });
});
afterEach(() => vi.unstubAllEnvs());
afterAll(() => project[Symbol.dispose]());

const pathOf = (name: string): string => join(project.folder, name);

test.each([
  ['cluster-sim-step', 'not-linearizable'],
  ['cluster-sim-schedule', 'not-linearizable'],
  ['cluster-real-step', 'not-linearizable'],
  ['cluster-real-scenario', 'in step scenario:lost-write'],
  ['service-sim-step', 'took effect twice'],
  ['service-sim-schedule', 'took effect twice'],
  ['service-real-step', 'took effect twice'],
])(
  'the test %s fails on its bug, and passes on the fix',
  { timeout: 600_000 },
  async (name, symptom) => {
    const file = `tests/${name}.test.ts`;
    // These bugs show in every run, so repetitions would only take time.
    const source = readFileSync(pathOf(file), 'utf8');
    project.write(
      file,
      source.replace(/repeats: \d+/, 'repeats: 0').replace(/runs: \d+/, 'runs: 1'),
    );
    const runWith = (BUG: string) =>
      execa(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', file], {
        cwd: project.folder,
        reject: false,
        all: true,
        env: { BUG, CI: 'true', NO_COLOR: '1' },
      });

    const broken = await runWith('yes');
    expect(broken.exitCode, broken.all).toBe(1);
    expect(broken.all).toContain('AssertionError');
    expect(broken.all).toContain(symptom);
    const fixed = await runWith('');
    expect(fixed.exitCode, fixed.all).toBe(0);
    expect(fixed.all.includes(note)).toBe(!name.endsWith('-scenario'));
  },
);

describe('dsp replay', () => {
  test.each([
    ['cluster-sim', 'kill:all', []],
    ['cluster-real', 'kill:all', []],
    ['service-sim', 'lost-reply:api:ledger', []],
    ['service-real', 'lost-reply:api:ledger', []],
    ['scenario', 'scenario:kill', ['--scenario', 'kill.scenario.ts']],
  ])('of %s fails in %s again', async (name, step, flags) => {
    vi.stubEnv('BUG', 'yes');
    const { exitCode, stdout, stderr } = await project.dsp(
      'replay',
      `runs/${name}`,
      '-q',
      ...flags,
    );
    expect(exitCode, stdout + stderr).toBe(1);
    expect(stderr).toContain(note);
    expect(stdout).not.toContain('as recorded');
    expect(readVerdict(pathOf(latest)).findings[0]).toMatchObject({ step });
  });

  test('of a valid sweep passes', async () => {
    const { exitCode, stdout, stderr } = await project.dsp('replay', 'runs/service-valid', '-q');
    expect(exitCode, stdout + stderr).toBe(0);
  });

  test('of such a replay is exact', async () => {
    await project.dsp('replay', 'runs/service-valid', '-q');
    const { stdout, stderr } = await project.dsp('replay', latest, '-q');
    expect(stdout).toContain('the same byte for byte');
    expect(stderr).not.toContain(note);
  });
});

test.each(['cluster-sim', 'service-sim'])(
  'dsp shrink reduces %s under the current rules',
  async (name) => {
    vi.stubEnv('BUG', 'yes');
    const { exitCode, stdout, stderr } = await project.dsp('shrink', `runs/${name}`, '-q');
    expect(exitCode, stdout + stderr).toBe(1);
    expect(stderr).toContain(note);
    const { rules, schedule } = readPlan(pathOf(latest));
    expect(rules).toBe(currentRules);
    expect(schedule!.operations.length).toBeLessThan(10);
  },
);

test('a campaign of sweeps resumes', async () => {
  vi.stubEnv('BUG', 'yes');
  const { exitCode, stdout, stderr } = await project.dsp('campaign', '--resume', 'campaign', '-q');
  expect(exitCode, stdout + stderr).toBe(1);
  expect(stderr).toContain(note);
  expect(stdout).toContain('2 runs: 2 invalid');
});
