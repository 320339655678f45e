/**
 * Runs the jobs that `dsp init --ci` writes on this host, each in a fresh copy of the project. The
 * steps that prepare a runner are left out, and so is `dsp container`: ci-runners.ts tests those.
 */
import * as fs from 'node:fs';
import { basename, join } from 'node:path';
import { parseEnv } from 'node:util';
import { execa } from 'execa';
import { parse } from 'yaml';

type Variables = Readonly<Record<string, string>>;

export interface HostJob {
  readonly project: string;
  readonly name: string;
  /** Of four. */
  readonly shard?: number;
  /** The archives of the jobs that this one needs. */
  readonly downloads?: readonly string[];
  readonly variables?: Variables;
}

export interface HostRun {
  readonly exitCode: number | undefined;
  readonly output: string;
  /** The file that the job uploads. */
  readonly archive: string;
}

/** Both the id of the workflow run and that of the pipeline. */
export const runId = '4711';

const preparesRunner = /sysctl|apparmor_parser|apt-get|chown|npm (ci|install)/;

interface GithubStep {
  readonly run?: string;
  readonly if?: string;
  readonly uses?: string;
  readonly with?: { readonly path?: string };
}

interface GithubWorkflow {
  readonly env?: Variables;
  readonly jobs: Readonly<Record<string, { readonly steps: readonly GithubStep[] }>>;
}

export async function runGithubJob(file: string, job: HostJob): Promise<HostRun> {
  const cwd = checkOut(job.project);
  const temporary = fs.mkdtempSync(`${cwd}-temporary-`);
  const text = fs
    .readFileSync(join(cwd, '.github/workflows', file), 'utf8')
    .replaceAll('${{ inputs.seed || github.run_id }}', `'${runId}'`)
    .replaceAll('${{ matrix.shard }}', String(job.shard))
    .replaceAll('${{ strategy.job-total }}', '4')
    .replaceAll('${{ runner.temp }}', temporary)
    .replaceAll(/sudo --preserve-env="[^"]*" /g, '');
  const { env, jobs } = parse(text) as GithubWorkflow;
  const own = { RUNNER_TEMP: temporary, GITHUB_STEP_SUMMARY: join(temporary, 'summary') };
  const { steps } = jobs[job.name]!;
  let exitCode: number | undefined = 0;
  let output = '';
  for (const { run, uses, if: condition, with: inputs } of steps) {
    if (uses?.includes('download-artifact')) {
      for (const [index, archive] of (job.downloads ?? []).entries())
        fs.cpSync(archive, join(inputs!.path!, String(index), basename(archive)));
    }
    if (run === undefined || preparesRunner.test(run)) continue;
    if (exitCode !== 0 && condition === undefined) continue;
    if (condition?.includes('matrix.shard == 1') && job.shard !== 1) continue;
    const step = await shell([run], cwd, { ...job.variables, ...env, ...own });
    if (exitCode === 0) exitCode = step.exitCode;
    output += `${step.all}\n`;
  }
  const upload = steps.find(({ uses }) => uses?.includes('upload-artifact'))!;
  return { exitCode, output, archive: upload.with!.path! };
}

export interface GitlabJob {
  readonly services?: readonly { readonly alias: string }[];
  readonly variables?: Variables;
  readonly before_script: readonly string[];
  readonly script: readonly string[];
  readonly after_script: readonly string[];
  readonly artifacts: {
    readonly paths: readonly string[];
    readonly reports: { readonly junit: readonly string[] };
  };
}

/** With the keys of the job that it extends. */
export function gitlabJobIn(yaml: string, name: string): GitlabJob {
  const jobs = parse(yaml) as Record<string, GitlabJob & { readonly extends: string }>;
  const job = jobs[name]!;
  return { ...jobs[job.extends], ...job };
}

/** The project must be a git repository. Its own script gives it the branch for the night. */
export async function pushNightlyBranch(project: string): Promise<void> {
  await execa('sh', ['.gitlab/dsp.nightly.sh', '.'], { cwd: project });
}

/** A runner has only the pipeline's own ref. The job that the others need chooses the commit. */
async function checkOutNight(project: string, yaml: string): Promise<[string, Variables]> {
  const cwd = fs.mkdtempSync(`${project}-job-`);
  const clone = ['clone', '--depth=1', '--branch=dsp-nightly', `file://${project}`, cwd];
  await execa('git', clone);
  const ofBranch = { NIGHTLY_REF: 'main', NIGHTLY_SEED: '' };
  await shell(gitlabJobIn(yaml, 'dsp-commit').script, cwd, ofBranch);
  const dotenv = parseEnv(fs.readFileSync(join(cwd, 'dsp-commit.env'), 'utf8')) as Variables;
  return [cwd, { ...ofBranch, ...dotenv }];
}

export async function runGitlabJob(job: HostJob): Promise<HostRun> {
  const isGate = job.name === 'dsp';
  const file = isGate ? '.gitlab-ci.yml' : '.gitlab/dsp.nightly.yml';
  const yaml = fs.readFileSync(join(job.project, file), 'utf8');
  const [cwd, ofNight] = isGate ? [checkOut(job.project)] : await checkOutNight(job.project, yaml);
  const keys = gitlabJobIn(yaml, job.name);
  for (const archive of job.downloads ?? []) fs.cpSync(archive, join(cwd, basename(archive)));
  const jobId = basename(cwd);
  const env = {
    ...job.variables,
    ...ofNight,
    CI_PIPELINE_ID: runId,
    CI_JOB_ID: jobId,
    ...(job.shard && { CI_NODE_INDEX: String(job.shard), CI_NODE_TOTAL: '4' }),
  };
  const lines = [...keys.before_script, ...keys.script]
    .filter((line) => !preparesRunner.test(line))
    .map((line) => line.replace(/container --base \S+ --install \S+ /, ''));
  const { exitCode, all } = await shell(lines, cwd, env);
  await shell(keys.after_script, cwd, env);
  const archive = join(cwd, keys.artifacts.paths[0]!.replace('$CI_JOB_ID', jobId));
  return { exitCode, output: all, archive };
}

function checkOut(project: string): string {
  const copy = fs.mkdtempSync(`${project}-job-`);
  fs.cpSync(project, copy, { recursive: true, verbatimSymlinks: true });
  return copy;
}

const shell = (lines: readonly string[], cwd: string, env: Variables) =>
  execa('bash', ['-eo', 'pipefail', '-c', lines.join('\n')], {
    cwd,
    env: { CI: 'true', NO_COLOR: '1', ...env },
    all: true,
    reject: false,
    stdin: 'ignore',
  });
