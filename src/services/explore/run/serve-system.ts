/**
 * Starts the system of an exploration's plan, and keeps it running while the caller uses it. It
 * has neither a history nor a verdict, and the run's folder is temporary.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { DspError, firstFailure } from '../../../core/errors.ts';
import type { Plan } from '../../../core/model/plan.ts';
import { removeLeftovers } from '../../../runtimes/leftovers/leftovers.ts';
import { reapedFolder } from '../../../runtimes/leftovers/snapshot-folder.ts';
import { interceptUncaughtErrors } from '../../../run/clients/uncaught-errors.ts';
import { liveRun } from '../../../run/live-run.ts';
import type { ActiveRun } from '../../../run/phases/active-run.ts';
import type { Definitions } from '../../../run/plan/definitions.ts';
import { resolvePlan, runtimeOf } from '../../../run/plan/plan.ts';
import type { RunOptions } from '../../../run/run-options.ts';

export interface SystemOptions extends Pick<RunOptions, 'signal' | 'stopNow' | 'onWarning'> {
  readonly definitions: Definitions;
}

/** `use` also gets a private folder, which is removed after any end. */
export async function serveSystem(
  plan: Plan,
  { definitions, signal, stopNow, onWarning }: SystemOptions,
  use: (run: ActiveRun, scratchFolder: string) => Promise<void>,
): Promise<void> {
  const log = (): void => {};
  using _uncaughtErrors = interceptUncaughtErrors();
  await removeLeftovers(log);
  using folder = reapedFolder();
  const runFolder = join(folder.path, 'run');
  mkdirSync(runFolder);
  const runtime = runtimeOf(plan).make(plan, () => {});
  try {
    await liveRun(plan, resolvePlan(plan, definitions), runtime, {
      originNs: runtime.clock.now(),
      clusterOptions: { runFolder, keepDisks: false, warn: onWarning },
      record() {},
      onStart() {},
      log,
      loadWatch: undefined,
      program: undefined,
      explorationWatch: undefined,
      portSearch: undefined,
      signal,
      stopNow,
      test: (run) => use(run, folder.path),
    });
  } catch (thrown) {
    const error = firstFailure(thrown);
    // The hint of a failed start names the node's log. The next run of dsp removes it.
    if (error instanceof DspError && error.hint?.includes(runFolder)) folder.keep();
    throw error;
  }
}
