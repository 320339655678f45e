/** The commands of both tiers that `dsp init --ci` writes, on a store with a short sweep. */
import * as fs from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { builtPackage } from '../support/built.ts';
import {
  type HostJob,
  type HostRun,
  runGithubJob,
  runGitlabJob,
  runId,
} from '../support/ci-on-host.ts';
import { freshFolder, launcher } from '../support/dsp.ts';

const folder = freshFolder();
const project = join(folder, 'project');

beforeAll(async () => {
  const fixtures = join(import.meta.dirname, '../fixtures');
  fs.cpSync(join(fixtures, 'ci-tiers'), project, { recursive: true });
  fs.cpSync(join(fixtures, 'tryout/server.mjs'), join(project, 'server.mjs'));
  for (const name of ['.git', 'node_modules/.bin'])
    fs.mkdirSync(join(project, name), { recursive: true });
  fs.symlinkSync(builtPackage, join(project, 'node_modules/dsp-harness'));
  fs.symlinkSync(launcher, join(project, 'node_modules/.bin/dsp'));
  for (const service of ['github', 'gitlab'])
    await execa(process.execPath, [launcher, 'init', '--ci', service], { cwd: project });
  shortenNight();
});

/** A search uses its whole budget, which is an hour for each shard. */
function shortenNight(): void {
  const hour = '--budget-seconds 3600';
  const jobs = fs
    .globSync(['.github/workflows/*.yml', '.gitlab*.yml', '.gitlab/**/*.yml'], { cwd: project })
    .map((path) => join(project, path))
    .filter((path) => fs.readFileSync(path, 'utf8').includes(hour));
  expect(jobs).toHaveLength(services.length);
  for (const path of jobs)
    fs.writeFileSync(path, fs.readFileSync(path, 'utf8').replace(hour, '--budget-seconds 45'));
}

afterAll(() => fs.rmSync(folder, { recursive: true, force: true }));

type Run = (job?: Partial<HostJob>) => Promise<HostRun>;

const onGithub =
  (file: string, name: string): Run =>
  (job) =>
    runGithubJob(file, { project, name, ...job });

const onGitlab =
  (name: string): Run =>
  (job) =>
    runGitlabJob({ project, name, ...job });

const services = [
  {
    service: 'GitHub',
    seed: runId,
    quick: onGithub('dsp.yml', 'dsp'),
    shard: onGithub('dsp.nightly.yml', 'shard'),
    merge: onGithub('dsp.nightly.yml', 'merge'),
  },
  {
    service: 'GitLab',
    seed: `${runId}000`,
    quick: onGitlab('dsp'),
    shard: onGitlab('dsp-nightly'),
    merge: onGitlab('dsp-merge'),
  },
];

/** The JSON files of this name in the job's upload, by their paths. */
async function uploaded(name: string, { archive }: HostRun): Promise<Map<string, unknown>> {
  const cwd = fs.mkdtempSync(join(folder, 'unpacked-'));
  await execa('tar', ['-xzf', archive], { cwd });
  const paths = fs.globSync(`results/*-*/**/${name}`, { cwd }).toSorted();
  return new Map(paths.map((path) => [path, JSON.parse(fs.readFileSync(join(cwd, path), 'utf8'))]));
}

async function attemptsOf(run: HostRun): Promise<unknown[]> {
  const verdicts = await uploaded('verdict.json', run);
  return Array.from(verdicts.values(), (each) => (each as { verdict: string }).verdict);
}

describe.each(services)('on $service', { timeout: 600_000 }, ({ seed, quick, shard, merge }) => {
  test.each([
    ['unreached', ['unknown', 'valid'], 0],
    ['unreached,unreached', ['unknown', 'unknown'], 2],
    ['wrong-read', ['invalid'], 1],
  ])('a pull request with the mishaps %s has the runs %j', async (MISHAPS, attempts, status) => {
    const run = await quick({ variables: { MISHAPS } });
    expect(run.exitCode, run.output).toBe(status);
    expect(await attemptsOf(run)).toEqual(attempts);
  });

  test('a night merges all workloads and a repeated shard, and fails without a shard', async () => {
    const shards: HostRun[] = [];
    for (const index of [1, 2, 3, 4]) {
      const run = await shard({ shard: index, variables: { MISHAPS: 'unreached' } });
      expect(run.exitCode, run.output).toBe(0);
      expect(run.output).toContain(`seed ${seed}`);
      shards.push(run);
    }
    expect(shards.map(({ output }) => output).join()).toContain('repeating the run once');

    const downloads = shards.map(({ archive }) => archive);
    const whole = await merge({ downloads });
    expect(whole.exitCode, whole.output).toBe(0);
    const plans = [...(await uploaded('plan.json', whole)).values()] as Record<string, string>[];
    expect(new Set(plans.map((plan) => plan['seed']))).toEqual(new Set([seed]));
    expect(new Set(plans.map((plan) => plan['workload']))).toEqual(
      new Set(['register', 'session', 'convergence']),
    );

    const partial = await merge({ downloads: downloads.slice(0, -1) });
    expect(partial.output).toContain('shard 4 of 4 is missing');
    expect(partial.exitCode).toBe(2);
  });
});
