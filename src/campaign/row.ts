/** One row of a campaign: the result of one run, small enough to store thousands. */
import { present } from '../core/data/present.ts';
import { describeVerdict } from '../core/findings/verdict.ts';
import type { FileCoverage } from '../runtimes/coverage/run-coverage.ts';
import { verdictWords } from '../report/text/judged-run.ts';
import { replayCommand } from '../run/plan/replay.ts';
import type { RunCounts, VerdictFile } from '../store/verdict-file.ts';
import type { BriefVerdict, TaskOutcome } from './workers/task.ts';
import { easedRun, plannedRun, type CampaignSpec, type PlannedRun } from './campaign.ts';
import { failureKindsOf, type FailureKind, warningsOf } from './fingerprint.ts';

export interface CampaignRow extends Pick<
  VerdictFile,
  'verdict' | 'kind' | 'reason' | 'errorCode' | 'goals'
> {
  readonly cell: string;
  readonly seed: string;
  /** One sentence with the reason for the verdict. */
  readonly summary: string;
  /**
   * Only if not valid: the first checker that was not satisfied, and the type of the most severe
   * finding.
   */
  readonly checker?: string;
  readonly finding?: string;
  /** Only if judged and not valid. */
  readonly failureKinds?: readonly FailureKind[];
  /** Absent if there are none. */
  readonly warnings?: readonly FailureKind[];
  /** Absent if the run crashed or hung. */
  readonly counts?: RunCounts;
  /** Only in transit to the campaign, which sums it up. It is not written to `rows.jsonl`. */
  readonly coverage?: readonly FileCoverage[];
  readonly wallSeconds: number;
  /** The CPU time of the worker process, excluding nodes that run as separate processes. */
  readonly cpuSeconds: number;
  /** The memory of the worker's process after the run. */
  readonly memoryMegabytes?: number;
  /** The path of the run's folder, relative to the campaign's. */
  readonly folder?: string;
  /**
   * True if the original run proved nothing, and this is the row of a retry with milder settings
   * (`easedRun`).
   */
  readonly isEased?: boolean;
  /** The command that repeats this run. */
  readonly replay: string;
}

/**
 * Builds the row for a worker's outcome. Returns undefined for a run that was stopped early, unless
 * its recorded history is invalid: a violation is always reported.
 */
export function campaignRowOf(
  { cell, plan }: PlannedRun,
  outcome: TaskOutcome,
): CampaignRow | undefined {
  const base = {
    cell: cell.name,
    seed: plan.seed,
    replay: replayCommand(plan),
    wallSeconds: rounded(outcome.wallSeconds),
  };
  if (outcome.how === 'stopped') return undefined;
  if (outcome.how !== 'judged')
    return {
      ...base,
      verdict: 'error',
      errorCode: 'harness',
      summary: `${outcome.how}: ${outcome.message}`,
      cpuSeconds: 0,
    };
  const { verdict, cpuSeconds, memoryMegabytes } = outcome;
  if (verdict.interrupted && verdict.verdict !== 'invalid') return undefined;
  const warnings = warningsOf(verdict);
  return {
    ...base,
    ...verdictFields(verdict),
    summary: verdict.summary,
    ...failureFields(verdict),
    ...(warnings.length > 0 && { warnings }),
    counts: verdict.counts,
    ...present({ goals: verdict.goals, coverage: outcome.coverage }),
    cpuSeconds: rounded(cpuSeconds),
    memoryMegabytes,
  };
}

/**
 * Regenerates `replay`. Users paste it into a shell, so it is never trusted from a file or queue.
 */
export function withTrustedReplay(
  row: CampaignRow,
  campaign: CampaignSpec,
  run: number,
): CampaignRow {
  const planned = plannedRun(campaign, run);
  return { ...row, replay: replayCommand(((row.isEased && easedRun(planned)) || planned).plan) };
}

export const rounded = (seconds: number): number => Math.round(seconds * 1000) / 1000;

function verdictFields({ verdict, kind, reason, errorCode }: BriefVerdict) {
  return {
    verdict,
    ...present({ kind, reason }),
    ...(verdict === 'error' ? { errorCode: errorCode ?? ('harness' as const) } : {}),
  };
}

function failureFields(
  run: BriefVerdict,
): Pick<CampaignRow, 'checker' | 'finding' | 'failureKinds'> {
  if (run.verdict === 'valid') return {};
  // The checks whose verdict is the run's.
  const failed = run.checks.filter(
    ({ verdict }) => verdict.verdict !== 'valid' && describeVerdict(verdict) === verdictWords(run),
  );
  const [finding] = run.findings;
  // The finding of a broken invariant has its check's name as its type, so prefer that check.
  const decisive = failed.find(({ checker }) => checker === finding?.type) ?? failed[0];
  return present({
    checker: decisive?.checker,
    finding: finding?.type,
    failureKinds: failureKindsOf(run),
  });
}
