/**
 * A campaign's annotations for GitHub Actions: one for each of the first runs that are not valid,
 * or a single one if all are valid.
 *
 * With `--known` or `--fail-on`, the summary has a `gate`, which lists the fingerprints (kinds of
 * failure) that fail the command. There is then one annotation for each of those instead.
 */
import { workflowCommand } from '../report/text/annotations.ts';
import { verdictWords } from '../report/text/judged-run.ts';
import { verdictIn } from './fingerprint.ts';
import { type FailureGroup, groupLine } from './groups.ts';
import type { CampaignSummary } from './summary.ts';
import { labelledCommand } from '../report/text/command-labels.ts';

/**
 * GitHub shows at most ten annotations of a kind for one step. The tenth is reserved for the number
 * of remaining failures.
 */
const failuresMax = 9;

/** Returns the lines to print, each a workflow command such as `::error`. */
export const campaignAnnotations = (summary: CampaignSummary): string[] => [
  ...failureAnnotations(summary),
  ...(summary.warnings ?? []).map((group) =>
    groupAnnotation(summary.gate?.failing.includes(group.fingerprint) ? 'error' : 'warning', group),
  ),
];

const groupAnnotation = (level: 'error' | 'warning', group: FailureGroup): string =>
  workflowCommand(
    level,
    `dsp: ${groupLine(group)}`,
    `${group.smallest.summary} (${labelledCommand(group.smallest.replay)})`,
  );

function failureAnnotations(summary: CampaignSummary): string[] {
  const { failures, failuresBeyond, gate } = summary;
  const title = `dsp: ${summary.verdict}: campaign from seed ${summary.seed}`;
  // An `unreached` fingerprint stands for an assertion that should hold in some run, but never did.
  const unreached = gate?.failing.filter((each) => verdictIn(each) === 'unreached') ?? [];
  if (summary.verdict === 'valid' && unreached.length > 0)
    return [
      workflowCommand('error', 'dsp: assertions that no run satisfied', unreached.join('; ')),
    ];
  if (summary.verdict === 'valid' || gate?.passed)
    return [workflowCommand('notice', title, summary.summary)];
  if (gate !== undefined)
    return summary.groups
      .filter(({ fingerprint }) => gate.failing.includes(fingerprint))
      .map((group) => groupAnnotation('error', group));
  // `failuresBeyond` counts the failed runs that the summary does not list.
  const omitted = failures.length + failuresBeyond - failuresMax;
  return [
    ...failures
      .slice(0, failuresMax)
      .map((row) =>
        workflowCommand(
          'error',
          `dsp: ${verdictWords(row)}: ${row.cell} seed ${row.seed}`,
          `${row.summary} (${labelledCommand(row.replay)})`,
        ),
      ),
    ...(omitted > 0
      ? [workflowCommand('error', title, `${omitted} more: ${summary.summary}`)]
      : []),
  ];
}
