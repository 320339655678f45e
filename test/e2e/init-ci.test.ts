/** The commands of both tiers that `dsp init --ci` writes, on systems with a short sweep. */
import { once } from 'node:events';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { builtPackage } from '../support/built.ts';
import {
  type HostJob,
  type HostRun,
  pushNightlyBranch,
  runGithubJob,
  runGitlabJob,
  runId,
} from '../support/ci-on-host.ts';
import { freshFolder, launcher } from '../support/dsp.ts';
import { hasNetworks } from '../support/networks.ts';

const folder = freshFolder();
const fixtures = join(import.meta.dirname, '../fixtures');
let project: string;

beforeAll(async () => {
  project = await projectWith('ci-tiers/dsp.config.mjs');
});

/** A repository with the configuration, and with the jobs for both services. */
async function projectWith(config: string): Promise<string> {
  const cwd = fs.mkdtempSync(join(folder, 'project-'));
  fs.cpSync(join(fixtures, config), join(cwd, 'dsp.config.mjs'));
  for (const program of ['tryout/server.mjs', 'ci-kinds/api.mjs', 'ci-kinds/write.mjs'])
    fs.cpSync(join(fixtures, program), join(cwd, program.split('/')[1]!));
  fs.mkdirSync(join(cwd, 'node_modules/.bin'), { recursive: true });
  fs.symlinkSync(builtPackage, join(cwd, 'node_modules/dsp-harness'));
  fs.symlinkSync(launcher, join(cwd, 'node_modules/.bin/dsp'));
  const inProject = execa({ cwd });
  await inProject`git init --initial-branch=main`;
  await inProject`git config user.name dsp`;
  await inProject`git config user.email dsp@example.com`;
  for (const service of ['github', 'gitlab'])
    await inProject`${process.execPath} ${launcher} init --ci ${service}`;
  shortenNight(cwd);
  await inProject`git add --all --force`;
  await inProject`git commit --message=jobs`;
  await pushNightlyBranch(cwd);
  return cwd;
}

/** A search uses its whole budget, which is an hour for each shard. */
function shortenNight(cwd: string): void {
  for (const file of ['.github/workflows/dsp.nightly.yml', '.gitlab/dsp.nightly.yml']) {
    const text = fs.readFileSync(join(cwd, file), 'utf8');
    fs.writeFileSync(join(cwd, file), text.replace('--budget-seconds 3600', '--budget-seconds 75'));
  }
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
    whole: onGithub('dsp.nightly.yml', 'nightly'),
    shard: onGithub('dsp.nightly.yml', 'shard'),
    merge: onGithub('dsp.nightly.yml', 'merge'),
  },
  {
    service: 'GitLab',
    seed: `${runId}000`,
    quick: onGitlab('dsp'),
    whole: onGitlab('dsp-nightly'),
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

/** The server of the running cluster. No other test uses its address. */
async function startServer(): Promise<Readonly<Record<string, string>>> {
  const flags = ['--host=127.0.14.6', '--peers=', '--data='];
  const server = execa(process.execPath, [join(fixtures, 'tryout/server.mjs'), ...flags], {
    reject: false,
    killSignal: 'SIGKILL',
  });
  onTestFinished(async () => {
    server.kill();
    await server;
  });
  await once(server.stdout, 'data');
  return { SERVER_PID: String(server.pid) };
}

const kinds = [
  { kind: 'a client', config: 'ci-tiers/dsp.config.mjs', runs: ['sweep'] },
  { kind: 'a command', config: 'ci-kinds/command.mjs', runs: ['sweep'] },
  { kind: 'a service', config: 'ci-kinds/service.mjs', runs: ['explore', 'sweep'] },
  { kind: 'a running cluster', config: 'ci-kinds/running.mjs', runs: ['sweep'], isRunning: true },
];

/** The kinds of run, such as `sweep`, that have a valid verdict in any of the uploads. */
async function validRuns(jobs: readonly HostRun[]): Promise<string[]> {
  const kindsOfRun = new Set<string>();
  for (const job of jobs) {
    expect(job.exitCode, job.output).toBe(0);
    for (const [path, file] of await uploaded('verdict.json', job))
      if ((file as { verdict: string }).verdict === 'valid')
        kindsOfRun.add(/-(\w+)\//.exec(path)![1]!);
  }
  return [...kindsOfRun].toSorted();
}

describe.runIf(hasNetworks).each(services)('the jobs for $service', (jobs) => {
  describe.each(kinds)('with $kind', { timeout: 1_200_000 }, ({ config, runs, isRunning }) => {
    const setUp = async (): Promise<Partial<HostJob>> => ({
      project: await projectWith(config),
      variables: isRunning ? await startServer() : {},
    });

    test('pass a pull request', async () => {
      expect(await validRuns([await jobs.quick(await setUp())])).toEqual(runs);
    });

    test('pass a night', async () => {
      const job = await setUp();
      const night: HostRun[] = [];
      if (isRunning) {
        night.push(await jobs.whole(job));
      } else {
        for (const shard of [1, 2, 3, 4]) night.push(await jobs.shard({ ...job, shard }));
        night.push(await jobs.merge({ ...job, downloads: night.map(({ archive }) => archive) }));
      }
      expect(await validRuns(night)).toEqual(runs);
    });
  });
});
