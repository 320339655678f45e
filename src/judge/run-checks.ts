/**
 * Runs checkers over one input, one after the other in this process, and adds explanations to their
 * findings.
 */
import { dataError } from '../core/errors.ts';
import type { Budget, CheckInput, Checker, PartialResultListener } from '../core/seams/checker.ts';
import type { CheckResult } from '../core/findings/verdict.ts';
import { timerMsMax } from './child.ts';
import { withCircumstances } from './stories/circumstances.ts';
import type { TimedCheck } from './request.ts';
import { inRunTime } from './run-times.ts';
import type { StoryInput } from './stories/story-input.ts';
import { withSteps } from './finding-steps.ts';
import { failedCheck, noticeMs, outOfBudget } from './unfinished.ts';

/**
 * Calls `onResult` with each result and awaits it before the next check. Calls `onFound` with each
 * certain violation before its checker has finished. A checker that runs out of memory or greatly
 * exceeds its time ends with the violation that it has found, or else in `unknown (budget)`. One
 * that throws ends in `unknown (check-failed)`, and the remaining checks still run.
 */
export async function runChecks(
  checkers: readonly Checker[],
  input: CheckInput,
  budget: Budget,
  onResult: (check: FinishedCheck) => void | Promise<void>,
  onFound: PartialResultListener = () => undefined,
): Promise<void> {
  for (const checker of checkers) {
    const startMs = performance.now();
    const finished = await checkWithin(checker, input, budget, onFound);
    await onResult({ ...finished, checkMs: performance.now() - startMs });
  }
}

export interface FinishedCheck extends Omit<TimedCheck, 'failure'> {
  /** The checker's error. */
  readonly thrown?: unknown;
}

/** These import every pattern and protocol, which takes longer than checking most files. */
export const importExplanations = () => import('./stories/explanations.ts');

/** Runs one checker within its time limit, and adds explanations to its findings. */
async function checkWithin(
  checker: Checker,
  input: StoryInput,
  budget: Budget,
  onFound: PartialResultListener,
): Promise<Omit<FinishedCheck, 'checkMs'>> {
  // The latest result with a certain violation. It is kept if the check does not finish.
  let soFar: CheckResult | undefined;
  const timedOut = Promise.withResolvers<void>();
  const timer = setTimeout(timedOut.resolve, Math.min(timerMsMax, budget.timeMsMax + noticeMs));
  try {
    refuseWithoutTimes(checker, input);
    const checked = checker.check(input, budget, (found) => onFound((soFar = found)));
    const result = await Promise.race([checked, timedOut.promise]);
    if (result === undefined) return { result: outOfBudget(checker.name, 'it timed out', soFar) };
    // Findings of `dsp explore` only get a table of the statements that exposed them.
    if (result.checker === 'explore') {
      if (result.verdict.verdict === 'invalid') onFound((soFar = result));
      const { withTrialPictures } = await importExplanations();
      return { result: withTrialPictures(result, input) };
    }
    // Assigns each finding to its step if the run tried one fault per step, and rewrites absolute
    // timestamps as times since the start of the run.
    const timed = inRunTime(withSteps(result, input), input.history.header.startedAt);
    // Explaining reads the wire log (the recorded traffic), which may exhaust the budget. So the
    // violation is reported first, and stands in any case.
    if (input.wire && timed.verdict.verdict === 'invalid') onFound((soFar = timed));
    // Adds the node and the active faults to each headline.
    const located = withCircumstances(timed, input);
    // A history without its run's folder has nothing else that could explain a finding.
    if (input.nodes.length === 0 && input.wire === undefined) return { result: located };
    // Adds each finding's trial, story and state of the cluster, and notes about traffic that is
    // missing from the wire log.
    const { withClusterStates, withStories, withTrials, withWireNotes } =
      await importExplanations();
    const explained = withStories(withTrials(located, input), input);
    return { result: withWireNotes(withClusterStates(explained, input), input) };
  } catch (thrown) {
    if (isRefusedAllocation(thrown))
      return {
        result: outOfBudget(checker.name, 'it ran out of memory', soFar),
      };
    return { result: failedCheck(checker.name, thrown, soFar), thrown };
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Rejects a history without invocation times, unless the checker supports that. Other checkers
 * would mistake the order of the entries for real time.
 */
function refuseWithoutTimes({ name }: Checker, { history }: CheckInput): void {
  const supportedCheckers = ['list-append', 'rw-register', 'weak-isolation'];
  if (history.header.order === undefined || supportedCheckers.includes(name)) return;
  throw dataError(
    `the transactions have no invocations, which the checker ${name} needs`,
    `use --checker ${supportedCheckers.join('|')}`,
  );
}

/** The messages with which V8 rejects a single large allocation without ending the process. */
const isRefusedAllocation = (thrown: unknown): boolean =>
  thrown instanceof RangeError &&
  /allocation failed|invalid (typed )?array length|invalid string length|maximum size exceeded/i.test(
    thrown.message,
  );
