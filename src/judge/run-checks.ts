/** Runs checkers over one input, in this process, one after the other. */
import { userPlaceIn } from '../config/user-place.ts';
import { dataError, messageOf } from '../core/errors.ts';
import type { Budget, CheckInput, Checker, PartialResultListener } from '../core/seams/checker.ts';
import { unfinishedNote } from '../core/findings/unfinished-check.ts';
import { type CheckResult, unknown, type UnknownReason } from '../core/findings/verdict.ts';
import { timerMsMax } from './child.ts';
import { withCircumstances } from './stories/circumstances.ts';
import type { TimedCheck } from './request.ts';
import { inRunTime } from './run-times.ts';
import { withStories } from './stories/stories.ts';
import type { StoryInput } from './stories/story-input.ts';
import { withWireNotes } from './stories/actions/wire/notes.ts';
import { withSteps } from './finding-steps.ts';
import { withTrialPictures } from './stories/trial-picture.ts';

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
    const beganMs = performance.now();
    const ended = await checkWithin(checker, input, budget, onFound);
    await onResult({ ...ended, checkMs: performance.now() - beganMs });
  }
}

export interface FinishedCheck extends Omit<TimedCheck, 'failure'> {
  /** The checker's error. */
  readonly thrown?: unknown;
}

async function checkWithin(
  checker: Checker,
  input: StoryInput,
  budget: Budget,
  onFound: PartialResultListener,
): Promise<Omit<FinishedCheck, 'checkMs'>> {
  let soFar: CheckResult | undefined;
  const late = Promise.withResolvers<void>();
  const timer = setTimeout(late.resolve, Math.min(timerMsMax, budget.timeMsMax + noticeMs));
  try {
    refuseWithoutTimes(checker, input);
    const checked = checker.check(input, budget, (found) => onFound((soFar = found)));
    const result = await Promise.race([checked, late.promise]);
    if (result === undefined)
      return { result: outOfBudget(checker.name, 'its time was over', soFar) };
    if (result.checker === 'explore') {
      if (result.verdict.verdict === 'invalid') onFound((soFar = result));
      return { result: withTrialPictures(result, input) };
    }
    const worded = inRunTime(withSteps(result, input), input.history.header.startedAt);
    // A violation stands even if reading the wire log exhausts the budget.
    if (input.wire && worded.verdict.verdict === 'invalid') onFound((soFar = worded));
    return { result: withWireNotes(withStories(withCircumstances(worded, input), input), input) };
  } catch (thrown) {
    if (isRefusedAllocation(thrown))
      return {
        result: outOfBudget(checker.name, 'more memory was asked for than there is', soFar),
      };
    return { result: failedCheck(checker.name, thrown, soFar), thrown };
  } finally {
    clearTimeout(timer);
  }
}

/** Any other checker would take the order of entries for real time. */
function refuseWithoutTimes({ name }: Checker, { history }: CheckInput): void {
  const able = ['list-append', 'rw-register', 'weak-isolation'];
  if (history.header.order === undefined || able.includes(name)) return;
  throw dataError(
    `the transactions have no invocations, which the checker ${name} needs`,
    `use --checker ${able.join('|')}`,
  );
}

/**
 * The time that a checker gets to notice that its time is over, and to return what it has found.
 */
export const noticeMs = 5000;

/** The messages with which V8 rejects a single large allocation without ending the process. */
const isRefusedAllocation = (thrown: unknown): boolean =>
  thrown instanceof RangeError &&
  /allocation failed|invalid (typed )?array length|invalid string length|maximum size exceeded/i.test(
    thrown.message,
  );

/** The result of an unfinished check, with the violation that it had found, if any. */
export function outOfBudget(checker: string, why: string, soFar?: CheckResult): CheckResult {
  return unfinished(checker, 'budget', `the check was not finished: ${why}`, soFar);
}

/**
 * The result of a check that threw an error. If a user's code threw it, the message names the line.
 */
export function failedCheck(checker: string, thrown: unknown, soFar?: CheckResult): CheckResult {
  const place = thrown instanceof Error ? userPlaceIn(thrown.stack) : undefined;
  const where = place === undefined ? '' : ` at ${place}`;
  const [what = ''] = messageOf(thrown).trim().split('\n', 1);
  const why = `the check ${checker} failed${where}: ${what}`;
  return unfinished(checker, 'check-failed', why, soFar);
}

/** A violation found before the end remains certain. */
const unfinished = (
  checker: string,
  reason: UnknownReason,
  why: string,
  soFar: CheckResult | undefined,
): CheckResult =>
  soFar === undefined
    ? { checker, verdict: unknown(reason), summary: why, findings: [] }
    : {
        ...soFar,
        summary: `${soFar.summary}; ${why}`,
        findings: [...soFar.findings, unfinishedNote(reason, why)],
      };
