/** Joins the results for several actions or invariants into the result of one checker. */
import { sampleFindings } from '../../src/core/findings/finding-title.ts';
import {
  type CheckResult,
  combine,
  describeVerdict,
  type Finding,
  type Verdict,
} from '../../src/core/findings/verdict.ts';

export interface PartialResult {
  readonly verdict: Verdict;
  readonly summary: string;
  readonly findings?: readonly Finding[];
  readonly mostActionsFail?: true;
}

const findingsMax = 20;
/**
 * Replaces `findingsMax` in a sweep, a run that injects one fault in each step. It applies to each
 * step separately, because a step whose findings were all cut would seem to have passed.
 */
const findingsPerStepMax = 3;
const summariesMax = 3;

/** Combines the verdicts. The summary comes from the parts with the worst verdict. */
export function combineResults(checker: string, parts: readonly PartialResult[]): CheckResult {
  const verdict = combine(parts.map((part) => part.verdict));
  const worst = parts.filter((part) => describeVerdict(part.verdict) === describeVerdict(verdict));
  const summaries = [...new Set(worst.map(({ summary }) => summary))];
  // A violation's summary is a headline, so keep only one. The findings list the others.
  if (verdict.verdict === 'invalid') summaries.splice(1);
  const more = summaries.length - summariesMax;
  const bySteps = Map.groupBy(
    parts.flatMap(({ findings = [] }) => findings),
    ({ step }) => step,
  );
  return {
    checker,
    verdict,
    ...(worst[0]?.mostActionsFail && { mostActionsFail: true }),
    summary: [...summaries.slice(0, summariesMax), ...(more > 0 ? [`${more} more`] : [])].join(
      '; ',
    ),
    findings: [...bySteps].flatMap(([step, findings]) =>
      sampleFindings(findings, step === undefined ? findingsMax : findingsPerStepMax),
    ),
  };
}
