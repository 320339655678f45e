/** What `runTest` and `runScenario` share: the plan of their settings, and their result. */
import { resolveWithFile } from '../../config/resolve.ts';
import type { CompleteConfig } from '../../config/schema.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import { environmentError, harnessError, usageError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { ScenarioDefinition } from '../../core/seams/scenario.ts';
import { renderReport } from '../../report/render.ts';
import { writeGateFiles } from '../../report/text/write-gate-files.ts';
import { previewsOf } from '../../run/external/previews.ts';
import { type Definitions, definitionsWith, withScenarioFile } from '../../run/plan/definitions.ts';
import { makePlan } from '../../run/plan/plan.ts';
import type { BriefVerdict } from '../workers/task.ts';
import type { RunTestOptions, TestRun } from './test-run.ts';

export interface TestPlan {
  readonly config: CompleteConfig;
  readonly definitions: Definitions;
  readonly plan: Plan;
}

export async function testPlanOf(
  options: RunTestOptions,
  scenario?: ScenarioDefinition,
): Promise<TestPlan> {
  const { config: path, signal: _, ...overrides } = options;
  const caller = scenario ? 'runScenario' : 'runTest';
  const { config, file, given } = await resolveWithFile({
    flags: {},
    overrides: [{ nameAtSource: (key) => `${caller}: ${key}`, values: overrides }],
    environment: process.env,
    path,
    folder: process.cwd(),
  });
  const definitions = scenario
    ? { ...definitionsWith(file), scenarios: new Map([[scenario.name, scenario]]) }
    : await withScenarioFile(definitionsWith(file), config.option);
  // A scenario runs under the same workload as on the command line: by default its system's.
  const hasWorkload = overrides.workload !== undefined || given.settings.includes('workload');
  const ofSystem =
    scenario && !hasWorkload ? definitions.systems[config.system]?.workload : undefined;
  const settings = settingsFromConfig({ ...config, workload: ofSystem ?? config.workload }, given);
  const plan = makePlan(settings, definitions);
  for (const line of previewsOf([plan], definitions)) process.stderr.write(`${line}\n`);
  return { config, definitions, plan };
}

const errorsByCode = { environment: environmentError, usage: usageError, harness: harnessError };

/** Writes the reports. Rejects if the run has no verdict. */
export async function finishTest(folder: string, brief: BriefVerdict): Promise<TestRun> {
  writeGateFiles(folder);
  await renderReport(folder);
  const { verdict, error, errorCode = 'harness', ...rest } = brief;
  if (verdict === 'error') throw errorsByCode[errorCode](error ?? rest.summary);
  return { ...rest, verdict, folder };
}
