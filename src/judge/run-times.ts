/**
 * Rewrites the absolute timestamps in a check's findings as times since the start of the run. If a
 * summary has two, it also states their difference.
 */
import { durationText } from '../core/text/duration.ts';
import { timestampOrigin, timestampsIn, withRunTimes } from '../core/text/timestamps.ts';
import type { CheckResult, Finding } from '../core/findings/verdict.ts';

/** This does not change fingerprints, because for these findings they ignore the summary. */
export function inRunTime(result: CheckResult, startedAt: string): CheckResult {
  const [first] = result.findings;
  if (first === undefined) return result;
  const findings = result.findings.map((finding) => withRelativeTimes(finding, startedAt));
  const summary = result.summary.replace(first.summary, () => findings[0]!.summary);
  return { ...result, summary, findings };
}

function withRelativeTimes(finding: Finding, startedAt: string): Finding {
  const originUs = timestampOrigin(finding.type, startedAt);
  if (originUs === undefined) return finding;
  const [one, other] = timestampsIn(finding.summary);
  const difference =
    one === undefined || other === undefined || one === other
      ? ''
      : ` (${durationText(Math.abs(one - other) * 1000)} apart)`;
  return {
    ...finding,
    summary: `${withRunTimes(finding.summary, originUs)}${difference}`,
    ...(finding.story && { story: finding.story.map((each) => withRunTimes(each, originUs)) }),
  };
}
