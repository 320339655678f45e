/**
 * Records the smallest run in a separate folder, and writes the regression test that replays it.
 */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { present } from '../../core/data/present.ts';
import type { Plan } from '../../core/model/plan.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { modeTraitsOf } from '../../core/model/mode-traits.ts';
import { readHistory } from '../../store/read-history.ts';
import type { Definitions } from '../../run/plan/definitions.ts';
import { runPlan, type RunResult } from '../../run/run.ts';
import { runFiles } from '../../store/run-folder.ts';
import { faultCountOf } from './fault-count.ts';
import type { MeasuredRate } from './rate.ts';
import { failsAs, type TargetFailure } from './same-failure.ts';
import { testFile } from './test-file.ts';

export interface WriteOptions {
  readonly definitions: Definitions;
  readonly outFolder: string;
  /** How often the search ran each candidate in a runtime that is not deterministic. */
  readonly trials: number;
  /**
   * A `performance.now()` time. A run that passed is repeated only if another one fits before it.
   */
  readonly deadlineMs?: number;
  /** A run that passed is not repeated at all. */
  readonly runsOnce?: boolean;
  /** A larger plan, for the case that the given one does not fail. */
  readonly fallback?: Plan | undefined;
  /** Measures how often the plan fails, if the run is not deterministic and has failed. */
  readonly measure?: (plan: Plan) => Promise<MeasuredRate>;
  /** Called with the folder of each attempt. */
  readonly onFolder?: (folder: string) => void;
  /** A run with more faults than this is repeated like one that passed. */
  readonly faultsMax?: number;
  /** Aborts to end at once, without a verdict. */
  readonly stopNow: AbortSignal;
}

export interface WrittenRun extends RunResult {
  /** The path of the test. */
  readonly test: string;
  /** False if the run is not deterministic and passed in every attempt. */
  readonly fails: boolean;
  readonly rate: MeasuredRate | undefined;
}

/**
 * Runs the plan with a folder, and writes the test into it. If the run is not deterministic, it is
 * repeated until it fails, up to a limit. Only the last folder is kept.
 */
export async function writeShrunk(
  plan: Plan,
  failure: TargetFailure,
  options: WriteOptions,
): Promise<WrittenRun> {
  const { trials, deadlineMs = Infinity, faultsMax = Infinity } = options;
  const isResult = ({ verdict }: RunResult): boolean =>
    failsAs(failure, verdict) && faultCountOf(verdict) <= faultsMax;
  const isRepeatable = traitsOf(plan.runtime).isVirtual || modeTraitsOf(plan).isExhaustive;
  let runsLeft = isRepeatable || options.runsOnce ? 1 : trials * attemptsPerTrial;
  let startedMs = performance.now();
  let result = await runOnce(plan, options);
  while (!isResult(result) && --runsLeft > 0) {
    const nowMs = performance.now();
    // Assume that the next run takes as long as the last.
    if (nowMs + (nowMs - startedMs) > deadlineMs) break;
    startedMs = nowMs;
    rmSync(result.folder, { recursive: true, force: true });
    result = await runOnce(plan, options);
  }
  if (options.fallback !== undefined && !failsAs(failure, result.verdict)) {
    rmSync(result.folder, { recursive: true, force: true });
    return writeShrunk(options.fallback, failure, { ...options, fallback: undefined });
  }
  const test = join(result.folder, runFiles.test);
  const entries = [...readHistory(result.folder).entries];
  const { summary, replay } = result.verdict;
  const finding = failure.finding;
  const fails = failsAs(failure, result.verdict);
  const rate = isResult(result) && !isRepeatable ? await options.measure?.(plan) : undefined;
  writeFileSync(test, testFile({ plan, entries, finding, summary, replay, trials, rate, fails }));
  return { ...result, test, fails, rate };
}

/** The maximum number of attempts, as a multiple of a candidate's trials. */
const attemptsPerTrial = 3;

const runOnce = (
  plan: Plan,
  { definitions, outFolder, stopNow, onFolder }: WriteOptions,
): Promise<RunResult> =>
  runPlan(plan, {
    definitions,
    outFolder,
    ...present({ onFolder }),
    keep: false,
    signal: stopNow,
    stopNow,
  });
