/**
 * `runTest`: runs dsp from the user's own test suite, taking settings and returning the verdict.
 */
import type { SettingsInput } from '../../config/schema.ts';
import { environmentError, harnessError, usageError } from '../../core/errors.ts';
import type { BriefVerdict } from '../workers/task.ts';

/** The settings of a `dsp.config.ts`, which overrule those of the file. */
export interface RunTestOptions extends SettingsInput {
  /** The configuration file [the one in the working folder, if any]. */
  readonly config?: string;
  /**
   * Ends the run early; it is still healed and judged. Vitest and node:test pass a signal to each
   * test.
   */
  readonly signal?: AbortSignal;
}

/** The result of `runTest`. */
export interface TestRun extends Omit<BriefVerdict, 'verdict' | 'error' | 'errorCode'> {
  readonly verdict: 'valid' | 'invalid' | 'unknown';
  /** The run's folder, with its history, logs and `report.html`. */
  readonly folder: string;
}

/**
 * Runs a system and returns the verdict, like `dsp test`. The run has its own process, so nothing
 * is left of it, however this process ends. Rejects if there is no verdict: for invalid settings,
 * or if the cluster does not start.
 */
export async function runTest(options: RunTestOptions = {}): Promise<TestRun> {
  const { config: path, signal, ...overrides } = options;
  // Loaded here, because a configuration file imports this module too and needs none of it.
  const [
    { resolveWithFile },
    { settingsFromConfig: settingsOf },
    { definitionsWith },
    { makePlan },
    workers,
  ] = await Promise.all([
    import('../../config/resolve.ts'),
    import('../../config/settings.ts'),
    import('../../run/plan/definitions.ts'),
    import('../../run/plan/plan.ts'),
    import('../workers/worker.ts'),
  ]);
  const { config, file, given } = await resolveWithFile({
    flags: {},
    overrides: [{ nameAtSource: (key) => `runTest: ${key}`, values: overrides }],
    environment: process.env,
    path,
    folder: process.cwd(),
  });
  if (config.repeat !== 1 || config.untilFail)
    throw usageError('runTest executes one run', 'call it again for another, or use dsp campaign');
  const definitions = definitionsWith(file);
  const plan = makePlan(settingsOf(config, given), definitions);
  const { previewsOf } = await import('../../run/external/previews.ts');
  for (const line of previewsOf([plan], definitions)) process.stderr.write(`${line}\n`);
  await using worker = workers.openWorker({ memoryMegabytes: config.checkMemoryMegabytes });
  const outcome = await worker.run(
    {
      mode: 'run',
      plan,
      outFolder: config.out,
      stopOnViolation: config.stopOnViolation,
      secondsMax: Number.POSITIVE_INFINITY,
    },
    signal,
  );
  if (outcome.how !== 'judged') throw harnessError(`the run has no verdict: ${outcome.message}`);
  const folder = outcome.folder!;
  await writeReport(folder);
  const { verdict, error, errorCode, ...rest } = outcome.verdict;
  if (verdict === 'error') throw failureOf(error ?? rest.summary, errorCode);
  return { ...rest, verdict, folder };
}

const failureOf = (message: string, code: BriefVerdict['errorCode']): Error =>
  code === 'environment' ? environmentError(message) : harnessError(message);

async function writeReport(folder: string): Promise<void> {
  const { writeGateFiles } = await import('../../report/text/write-gate-files.ts');
  const { renderReport } = await import('../../report/render.ts');
  writeGateFiles(folder);
  await renderReport(folder);
}
