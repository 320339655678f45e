/**
 * `dsp replay --search`: searches variations of a failed run for its failure, as a regression test
 * does, and then repeats and reports the run that decided the outcome.
 */
import { retest } from '../campaign/regression/retest.ts';
import type { RetestResult } from '../campaign/regression/search.ts';
import { failedRun } from '../campaign/shrink/shrink-run.ts';
import { budgetSeconds } from '../campaign/shrink/test-file.ts';
import { exitStatus, usageError } from '../core/errors.ts';
import { modeTraitsOf } from '../core/model/mode-traits.ts';
import { readVerdict } from '../store/read-run.ts';
import { hasVerdict } from '../store/run-folder.ts';
import { listenForInterruption } from './interruption.ts';
import { printMessage } from './output.ts';
import type { RecordedRun } from './recorded-run.ts';
import { runAll, type RunAllOptions } from './run-all.ts';

/** Resolves to the exit status. */
export async function replayWithSearch(run: RecordedRun, options: RunAllOptions): Promise<number> {
  const { folder, plan } = run;
  if (!hasVerdict(folder) || readVerdict(folder).verdict !== 'invalid')
    throw usageError(`--search needs a run that was judged invalid, and ${folder} was not`);
  if (plan.roles?.some(({ external }) => external) === true)
    throw usageError('--search adds faults, so it needs a cluster that dsp starts', 'use --times');
  // An exploration is a search already.
  if (modeTraitsOf(plan).isExhaustive) return runAll([plan], options);
  const result = await interruptibleSearch(run, options.quiet);
  if (typeof result === 'number') return result;
  if (result.message !== undefined) printMessage(result.message);
  if (result.outcome === 'inconclusive') return exitStatus.unknown;
  // Run the plan that decided the search once more, to record and report it.
  const status = await runAll([result.plan], options);
  const didNotFail = status === exitStatus.valid || status === exitStatus.unknown;
  if (result.outcome === 'passed' || !didNotFail) return status;
  // Real processes do not repeat a run exactly.
  printMessage(
    `this run failed during the search, but not when repeated: ${result.verdict.summary}`,
  );
  return exitStatus.invalid;
}

/** Resolves to an exit status if a signal ends the search. */
async function interruptibleSearch(
  { folder, plan }: RecordedRun,
  quiet: boolean,
): Promise<RetestResult | number> {
  const { start, failure } = await failedRun(folder, plan);
  const { finding } = failure;
  using interruption = listenForInterruption(() => printMessage('interrupted: ending the search'));
  if (!quiet) printMessage(`searching for ${finding} · at most ${budgetSeconds} s`);
  try {
    const stops = { signal: interruption.graceful, stopNow: interruption.now };
    // `start` is the plan with the recorded operations and faults as its schedule. Sweeps have no
    // such schedule, and are searched from their plan.
    const searched = modeTraitsOf(plan).hasPlannedLoad ? start : plan;
    return await retest(searched, { finding, budgetSeconds }, stops);
  } catch (thrown) {
    if (interruption.status === undefined) throw thrown;
    return interruption.status;
  }
}
