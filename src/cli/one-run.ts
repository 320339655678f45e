/** Makes one run for the command line: shows its progress, and handles signals. */
import { kindOfFinding, type FailureKind } from '../campaign/fingerprint.ts';
import { fails, type Policy } from '../campaign/policy.ts';
import type { Plan } from '../core/model/plan.ts';
import { redactor } from '../core/redaction/current.ts';
import type { Definitions } from '../run/plan/definitions.ts';
import { runPlan, type RunResult } from '../run/run.ts';
import { listenForInterruption } from './interruption.ts';
import { say } from './output.ts';
import { statusLine } from './progress/status.ts';
import { progressView } from './progress/view.ts';

export interface OneRunOptions {
  readonly definitions: Definitions;
  readonly outFolder: string;
  readonly keep: boolean;
  readonly stopOnViolation: boolean;
  readonly policy?: Policy | undefined;
  /** Shown above the progress. */
  readonly title: string;
  readonly quiet: boolean;
  readonly verbose: boolean;
  readonly checkDeterminism: boolean;
}

export interface OneRun {
  /** Absent if the run was stopped at once. */
  readonly result: RunResult | undefined;
  /** The violation that ended the load. */
  readonly stoppedBy?: FailureKind | undefined;
  /** 130 or 143 when a signal ended it. */
  readonly interruptedBy: number | undefined;
}

/** Rejects if the run's folder cannot be created; any other failure is in the verdict. */
export async function oneRun(plan: Plan, options: OneRunOptions): Promise<OneRun> {
  const warnings: string[] = [];
  // After the progress view has ended, which erases its notes.
  using _ = { [Symbol.dispose]: () => say(warnings) };
  await using view = progressView(options.title, options.quiet, statusLine);
  using interruption = listenForInterruption((first) => view.note(first ? onFirst : onSecond));
  const { policy } = options;
  let stoppedBy: FailureKind | undefined;
  try {
    const result = await runPlan(plan, {
      definitions: options.definitions,
      outFolder: options.outFolder,
      keep: options.keep,
      checkDeterminism: options.checkDeterminism,
      onProgress: (snapshot) => view.update(snapshot),
      stopOnViolation: options.stopOnViolation,
      isExcused: policy && ((seen) => !fails(kindOfFinding(seen.checker, seen), policy)),
      onViolation(seen) {
        if (seen.endsLoad) stoppedBy = kindOfFinding(seen.checker, seen);
        const sequel = seen.endsLoad ? '; ending the load' : seen.isExcused ? '; excused' : '';
        view.note(
          `violation after ${Math.round(seen.seconds)} s: ${redactor().text(seen.summary)}${sequel}`,
        );
      },
      onWarning: (line) => view.note(line),
      onSecretKept: (line) => void warnings.push(`warning: ${line}`),
      onFolder: (folder) => options.verbose && view.note(folder),
      signal: interruption.graceful,
      stopNow: interruption.now,
    });
    return { result, stoppedBy, interruptedBy: interruption.status };
  } catch (thrown) {
    if (!interruption.now.aborted) throw thrown;
    return { result: undefined, interruptedBy: interruption.status };
  }
}

const onFirst = 'interrupted: healing, then judging what there is; once more to stop at once';
const onSecond = 'stopping at once';
