/** Words the timestamps in a check's findings as times of the run, and states their difference. */
import { durationText } from '../core/text/duration.ts';
import { timestampOrigin, timestampsIn, withRunTimes } from '../core/text/timestamps.ts';
import type { CheckResult, Finding } from '../core/findings/verdict.ts';

/** Fingerprints stay the same: those of these findings do not depend on their summaries. */
export function inRunTime(result: CheckResult, startedAt: string): CheckResult {
  const [first] = result.findings;
  if (first === undefined) return result;
  const findings = result.findings.map((finding) => reworded(finding, startedAt));
  const summary = result.summary.replace(first.summary, () => findings[0]!.summary);
  return { ...result, summary, findings };
}

function reworded(finding: Finding, startedAt: string): Finding {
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
