/**
 * Older verdict files state some facts only in a summary. They become fields when the file is read,
 * so that no other code depends on the wording.
 */
import { fields } from '../core/data/fields.ts';
import { type MissingAppend, missingAppendOf } from '../core/findings/isolation.ts';
import type { CheckResult, Finding } from '../core/findings/verdict.ts';
import type { VerdictFile } from './verdict-file.ts';

export const withDerivedFields = <File extends Pick<VerdictFile, 'checks' | 'findings'>>(
  file: File,
): File => ({
  ...file,
  checks: file.checks.map(completeCheck),
  findings: file.findings.map(completeFinding),
});

function completeCheck(check: CheckResult): CheckResult {
  const { checker, verdict, summary, findings } = check;
  const judgedNothing =
    verdict.verdict === 'valid' && countOnlyInSummary.has(checker) && /\b0 /.test(summary);
  const mostActionsFail = checker === 'actions' && summary.startsWith('most actions fail');
  return {
    ...check,
    ...(judgedNothing && check.judged === undefined && { judged: 0 }),
    ...(mostActionsFail && { mostActionsFail }),
    findings: findings.map(completeFinding),
  };
}

const countOnlyInSummary = new Set([
  'discarded-entries-are-covered',
  'joins-move-their-share',
  'leases-last-their-time',
  'log-patterns',
  'movers-have-leases',
  'owners-serve',
  'ranges-do-not-overlap',
  'snapshots-agree',
  'times-come-from-dates',
  'told-times-are-over',
  'versions-never-go-back',
]);

function completeFinding(finding: Finding): Finding {
  if (!finding.type.startsWith('G-single') || missingAppendOf(finding)) return finding;
  const [, anomaly, reader, writer] =
    /\b(lost|missed) append: T(\d+) read .* which T(\d+) had appended/.exec(finding.summary) ?? [];
  if (anomaly !== 'lost' && anomaly !== 'missed') return finding;
  const missingAppend: MissingAppend = { anomaly, reader: Number(reader), writer: Number(writer) };
  return { ...finding, details: { ...fields(finding.details), missingAppend } };
}
