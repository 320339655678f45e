/** What exploring three edits of one object costs and finds on a large application. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { install, installsFolder } from '../scripts/applications/install.ts';
import { readApplications } from '../scripts/applications/manifest.ts';
import { describeMoment, describeTrialRate, measure, readExploration } from './explore-run.ts';
import { linkProject } from './linked-project.ts';

/** Those with the workload `edits`. */
export const applicationNames = ['vendure', 'unleash', 'gitea'];

/** The flags of each plan. A build from before `--depth` has only `default`, its full plan. */
export const flagsByPlan: Readonly<Record<string, string>> = {
  all: ' --depth all',
  default: '',
  first: ' --depth first',
};

export interface ApplicationBenchmark {
  readonly build: string;
  /** Has an installed folder for each application, by its name. */
  readonly installed: string | undefined;
  readonly plans: readonly string[];
  readonly timeLimit: string | undefined;
  readonly out: string;
}

export async function measureApplication(
  name: string,
  { build, installed, plans, timeLimit, out }: ApplicationBenchmark,
): Promise<void> {
  const application = readApplications().find((each) => each.name === name)!;
  const { version } = application.cases.at(-1)!;
  const project = installed
    ? join(installed, name)
    : await install(application, version, installsFolder);
  const cwd = join(out, `${name}-project`);
  linkProject(project, cwd, build);
  cpSync(join(application.folder, 'dsp.config.ts'), join(cwd, 'dsp.config.ts'));
  for (const plan of plans) {
    const limit = timeLimit === undefined ? '' : ` --time-limit ${timeLimit}`;
    const command = `explore --workload edits${flagsByPlan[plan]}${limit}`;
    const results = join(out, `${name}-${plan}`);
    const run = await measure({ build, cwd, command, out: results });
    const figures = readExploration(results);
    console.log(`${name}: dsp ${command}
  ended with status ${run.exitCode} in ${describeMoment(run.end)}, of which the start took ${describeMoment(run.momentAt(figures.readyMs))}
  ${describeTrialRate(figures)}; ${Math.round(figures.historyBytes / 1000)} kB of history`);
    for (const { line, at } of run.findings) console.log(`  after ${describeMoment(at)}: ${line}`);
  }
}
