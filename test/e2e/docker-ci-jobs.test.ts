/** The jobs that `dsp init --ci` writes, run with their own commands, apt-get and npm included. */
import * as fs from 'node:fs';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { postgresImage } from '../support/ci-container.ts';
import { type JobRun, type Repository, runOnGithub, runOnGitlab } from '../support/ci-runners.ts';
import { canStart } from '../support/daemons.ts';
import { dockerForTests, imagesForTests } from '../support/docker.ts';
import { freshFolder, launcher } from '../support/dsp.ts';
import { fromCache, packInto, pinVersions } from '../support/npm.ts';

const postgres = (await dockerForTests()) && postgresImage();

const hasDockerService = await canStart('remote Docker');

const jobFiles = { github: '.github/workflows/dsp.yml', gitlab: '.gitlab-ci.yml' };

/** A service with a lost update, which `FIXED=true` turns off, and a packed dsp. */
async function repositoryFor(
  service: keyof typeof jobFiles,
  variables: Repository['variables'],
  fixtures: readonly string[] = ['unprivileged'],
): Promise<Repository> {
  const folder = freshFolder();
  onTestFinished(() => fs.rmSync(folder, { recursive: true, force: true }));
  for (const fixture of fixtures)
    fs.cpSync(join(import.meta.dirname, '../fixtures', fixture), folder, { recursive: true });
  fs.mkdirSync(join(folder, '.git'));
  const dependencies = { pg: '8', 'dsp-harness': `file:${basename(await packInto(folder))}` };
  fs.writeFileSync(join(folder, 'package.json'), JSON.stringify({ name: 'shop', dependencies }));
  pinVersions(folder);
  const env = { ...fromCache, npm_config_strict_allow_scripts: 'false' };
  await execa('npm', ['install', '--package-lock-only'], { cwd: folder, env });
  await execa(process.execPath, [launcher, 'init', '--ci', service], {
    cwd: folder,
    env: variables,
  });
  return { folder, variables, yaml: fs.readFileSync(join(folder, jobFiles[service]), 'utf8') };
}

/** Only a Compose file and a packed dsp, so that `dsp init` drafts the configuration too. */
const draftFor = (service: keyof typeof jobFiles, variables: Repository['variables']) =>
  repositoryFor(service, variables, ['ci-cluster']);

/** The kinds of run, such as `sweep`, of which the job keeps this file. */
const runsWith = (file: string, { artifacts }: JobRun): string[] =>
  artifacts
    .flatMap((path) => new RegExp(`-(\\w+)/[^/]+/${file}$`).exec(path)?.[1] ?? [])
    .toSorted();

const lostUpdate = /invalid \(safety\): the invariant .* fails when deposit races deposit/;

const powerLossHeld = /durability: 'power-loss' +held/;

describe.runIf(postgres)('the job', { timeout: 1_200_000 }, () => {
  test('for GitLab fails for a lost update, and still runs the sweep', async () => {
    const run = await runOnGitlab(await repositoryFor('gitlab', {}));
    expect(run.exitCode, run.output).toBe(1);
    expect(run.output).toMatch(lostUpdate);
    expect(runsWith('junit.xml', run), run.output).toEqual(['explore', 'sweep']);
  });

  test.runIf(hasDockerService)('for GitLab runs a Compose file in its Docker service', async () => {
    const variables = {
      API_IMAGE: imagesForTests['base']!,
      DSP_IMAGE: `${process.env['DSP_IMAGE']},db=${postgres}`,
    };
    const repository = await repositoryFor('gitlab', variables, ['unprivileged', 'ci-compose']);
    expect(repository.yaml).toContain('tcp://docker:2375');
    const run = await runOnGitlab(repository, [...Object.values(imagesForTests), postgres!]);
    expect(run.exitCode, run.output).toBe(1);
    expect(run.output).toMatch(lostUpdate);
    expect(run.output).not.toMatch(/^(error|unknown)/m);
    expect(runsWith('junit.xml', run), run.output).toEqual(['explore', 'sweep']);
  });

  test.runIf(hasDockerService)("for GitLab passes with a draft's promises", async () => {
    const DSP_IMAGE = `${process.env['DSP_IMAGE']},db=${postgres}`;
    const repository = await draftFor('gitlab', { DSP_IMAGE });
    const run = await runOnGitlab(repository, [...Object.values(imagesForTests), postgres!]);
    expect(run.exitCode, run.output).toBe(0);
    expect(run.output).toMatch(powerLossHeld);
    expect(runsWith('junit.xml', run), run.output).toEqual(['sweep']);
  });

  test("for GitHub passes with a draft's promises", async () => {
    const run = await runOnGithub(await draftFor('github', {}));
    expect(run.exitCode, run.output).toBe(0);
    expect(run.output).toMatch(powerLossHeld);
  });

  test('for GitHub passes for the fixed service, in an isolated network', async () => {
    const run = await runOnGithub(await repositoryFor('github', { FIXED: 'true' }));
    expect(run.exitCode, run.output).toBe(0);
    expect(run.output).not.toContain('not isolated');
    expect(runsWith('report.html', run)).toEqual(['explore', 'sweep']);
    expect(run.artifacts).toContain('/tmp/summary');
  });
});
