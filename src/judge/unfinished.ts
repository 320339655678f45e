/** The results of checks that ran out of their budget or threw an error. */
import { userCallSiteIn } from '../config/user-call-site.ts';
import { messageOf } from '../core/errors.ts';
import { unfinishedNote } from '../core/findings/unfinished-check.ts';
import { type CheckResult, unknown, type UnknownReason } from '../core/findings/verdict.ts';

/**
 * The time that a checker gets to notice that its time is over, and to return what it has found.
 */
export const noticeMs = 5000;

/** The result of an unfinished check, with the violation that it had found, if any. */
export function outOfBudget(
  checker: string,
  explanation: string,
  soFar?: CheckResult,
): CheckResult {
  return unfinished(checker, 'budget', `the check was not finished: ${explanation}`, soFar);
}

/**
 * The result of a check that threw an error. If a user's code threw it, the message names the line.
 */
export function failedCheck(checker: string, thrown: unknown, soFar?: CheckResult): CheckResult {
  const callSite = thrown instanceof Error ? userCallSiteIn(thrown.stack) : undefined;
  const location = callSite === undefined ? '' : ` at ${callSite}`;
  const [firstLine = ''] = messageOf(thrown).trim().split('\n', 1);
  const explanation = `the check ${checker} failed${location}: ${firstLine}`;
  return unfinished(checker, 'check-failed', explanation, soFar);
}

/** A violation found before the end remains certain. */
const unfinished = (
  checker: string,
  reason: UnknownReason,
  explanation: string,
  soFar: CheckResult | undefined,
): CheckResult =>
  soFar === undefined
    ? { checker, verdict: unknown(reason), summary: explanation, findings: [] }
    : {
        ...soFar,
        summary: `${soFar.summary}; ${explanation}`,
        findings: [...soFar.findings, unfinishedNote(reason, explanation)],
      };
