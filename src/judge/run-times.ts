/**
 * Rewrites the absolute timestamps in a check's findings as times since the start of the run. If a
 * summary has two, it also states their difference.
 */
import { durationText } from '../core/text/duration.ts';
import { timestampOrigin, timestampsIn, withRunTimes } from '../core/text/timestamps.ts';
import type { CheckResult, Finding } from '../core/findings/verdict.ts';

/**
 * `startedAt` is the run's start as an ISO date. Rewriting the summaries is safe: the ids by which
 * these findings are recognised across runs do not depend on them.
 */
export function inRunTime(result: CheckResult, startedAt: string): CheckResult {
  const [first] = result.findings;
  if (first === undefined) return result;
  const findings = result.findings.map((finding) => withRelativeTimes(finding, startedAt));
  // The check's summary may quote that of its first finding.
  const summary = result.summary.replace(first.summary, () => findings[0]!.summary);
  return { ...result, summary, findings };
}

function withRelativeTimes(finding: Finding, startedAt: string): Finding {
  const originUs = timestampOrigin(finding.type, startedAt);
  if (originUs === undefined) return finding;
  const [one, other] = timestampsIn(finding.summary);
  // Timestamps are in microseconds, and `durationText` takes nanoseconds.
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
