/** `dsp init --ci`: writes the jobs, and first a configuration if the folder has none. */
import { DspError, usageError } from '../core/errors.ts';
import type { JobConfiguration } from './init/ci-configuration.ts';
import { hasConfig, init, type InitResult } from './init/init.ts';
import { newWorkflow } from './init/workflow-files.ts';
import type { CiService } from './init/workflow-text.ts';
import { writeWorkflow } from './init/write-workflow.ts';
import { jobConfigurationIn } from './job-configuration.ts';

/** Yields the draft before it is loaded, so that the user sees it even if that fails. */
export async function* initWithCi(
  service: CiService,
  ...initArguments: Parameters<typeof init>
): AsyncGenerator<InitResult> {
  const [folder, server, , , options = {}] = initArguments;
  const workflow = newWorkflow(folder, service);
  const { kind, openapi, compose, procfile, observed, client, load } = options;
  const draftChoices = [server, kind, openapi, compose, procfile, observed, client, load];
  if (!hasConfig(folder) || draftChoices.some((each) => each !== undefined))
    yield init(...initArguments);
  const rows = writeWorkflow(workflow, await loaded(folder, service));
  yield { written: workflow.paths, rows };
}

async function loaded(folder: string, service: CiService): Promise<JobConfiguration> {
  try {
    return await jobConfigurationIn(folder);
  } catch (cause) {
    if (!(cause instanceof DspError)) throw cause;
    const next = `the jobs follow from the configuration: once it loads, run dsp init --ci ${service}`;
    throw usageError(cause.message, cause.hint ? `${cause.hint}; ${next}` : next, cause);
  }
}
