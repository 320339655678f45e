/**
 * The results of a campaign so far, as data: the verdicts of each cell's runs, every run that is
 * not valid, and the confidence that the valid ones justify. Updated row by row, so that the memory
 * depends only on the number of failures.
 */
import { confidenceSentence } from '../core/findings/confidence.ts';
import type { CoverageSummary } from '../runtimes/coverage/summary.ts';
import { runsPlanned, type CampaignSpec } from './campaign.ts';
import { isWarningKind } from './fingerprint.ts';
import { failingFirst, openGate, type GateResult } from './gate.ts';
import { type GoalsSummary, openGoals } from './goals.ts';
import { openGroups, type FailureGroup } from './groups.ts';
import type { FailurePolicy } from './policy.ts';
import type { CampaignRow } from './row.ts';

/** The content of `summary.json`. */
export interface CampaignSummary extends CampaignCounts {
  readonly format: 'dsp-campaign-summary';
  readonly version: 1;
  /** The worst verdict of all runs. Runs that have not finished count as `unknown`. */
  readonly verdict: CampaignRow['verdict'];
  /** Only with `error`. */
  readonly errorCode?: NonNullable<CampaignRow['errorCode']>;
  /** One sentence with the numbers of runs by verdict, and the confidence. */
  readonly summary: string;
  /** True if all planned runs have finished. */
  readonly complete: boolean;
  readonly seed: string;
  readonly cells: readonly CellSummary[];
  /** The first thousand rows that are not valid, in the order of `rows.jsonl`. */
  readonly failures: readonly CampaignRow[];
  /** The number of further failures, which are only in `rows.jsonl`. */
  readonly failuresBeyond: number;
  readonly groups: readonly FailureGroup[];
  /** Only if a run has any. */
  readonly warnings?: readonly FailureGroup[];
  /** Only if the nodes have assertions that should hold at least once. */
  readonly goals?: GoalsSummary;
  /** Only with `--coverage`. */
  readonly coverage?: CoverageSummary;
  /** Whether the command passes, and why. Only with `--known` or `--fail-on`. */
  readonly gate?: GateResult;
}

export interface CellSummary extends CampaignCounts {
  readonly name: string;
  readonly groups: readonly FailureGroup[];
  /** Only if all runs are valid: the upper bound of the failure rate. */
  readonly confidence?: string;
}

export interface CampaignCounts {
  readonly planned: number;
  readonly runs: number;
  readonly valid: number;
  readonly invalid: number;
  readonly unknown: number;
  readonly error: number;
  readonly cpuSeconds: number;
}

export interface CampaignTally {
  add(row: CampaignRow): void;
  total(): CampaignCounts;
  summary(): CampaignSummary;
}

const failuresMax = 1000;

/** Creates empty counts. Rows of cells that the campaign does not have are ignored. */
export function openTally(campaign: CampaignSpec, policy?: FailurePolicy): CampaignTally {
  const cells = new Map(
    [...runsPlanned(campaign)].map(([name, planned]) => [name, { ...zeroCounts, planned }]),
  );
  const failures: CampaignRow[] = [];
  const groups = openGroups();
  const groupsByCell = new Map(campaign.cells.map(({ name }) => [name, openGroups()]));
  const gate = policy && openGate(policy);
  const goals = openGoals(campaign.goals);
  let failed = 0;
  const total = (): CampaignCounts => [...cells.values()].reduce(sum, zeroCounts);
  let worst: Pick<CampaignRow, 'verdict' | 'errorCode'> = { verdict: 'valid' };
  return {
    add(row) {
      const counts = cells.get(row.cell);
      if (counts === undefined) return;
      counts.runs += 1;
      counts[row.verdict] += 1;
      counts.cpuSeconds += row.cpuSeconds;
      goals.add(row.goals);
      if (severity(row) > severity(worst)) worst = row;
      groups.add(row);
      gate?.add(row);
      if (row.verdict === 'valid') return;
      failed += 1;
      groupsByCell.get(row.cell)!.add(row);
      if (failures.length < failuresMax) failures.push(row);
    },
    total,
    summary() {
      const all = total();
      const goalSummary = goals.summary();
      const complete = all.runs === all.planned;
      const gateResult = gate?.result(groups.all(), complete, goalSummary?.unmet);
      // A campaign with missing runs is never valid.
      const { verdict, errorCode } =
        complete || worst.verdict !== 'valid' ? worst : { verdict: 'unknown' as const };
      return {
        format: 'dsp-campaign-summary',
        version: 1,
        verdict,
        ...(errorCode === undefined ? {} : { errorCode }),
        summary: sentence(all),
        complete,
        seed: campaign.seeds.first,
        ...all,
        cells: Array.from(cells, ([name, counts]) =>
          cellSummary(name, counts, groupsByCell.get(name)!.all()),
        ),
        failures: [...failures],
        failuresBeyond: failed - failures.length,
        ...splitWarnings(failingFirst(groups.all(), gateResult)),
        ...(goalSummary && { goals: goalSummary }),
        ...(gateResult && { gate: gateResult }),
      };
    },
  };
}

/** Keeps warnings out of `groups`, because consumers of the JSON treat each group as a failure. */
function splitWarnings(all: readonly FailureGroup[]): Pick<CampaignSummary, 'groups' | 'warnings'> {
  const warnings = all.filter(isWarningKind);
  return {
    groups: all.filter((group) => !isWarningKind(group)),
    ...(warnings.length > 0 && { warnings }),
  };
}

const zeroCounts = {
  planned: 0,
  runs: 0,
  valid: 0,
  invalid: 0,
  unknown: 0,
  error: 0,
  cpuSeconds: 0,
};

const sum = (a: CampaignCounts, b: CampaignCounts): typeof zeroCounts => ({
  planned: a.planned + b.planned,
  runs: a.runs + b.runs,
  valid: a.valid + b.valid,
  invalid: a.invalid + b.invalid,
  unknown: a.unknown + b.unknown,
  error: a.error + b.error,
  cpuSeconds: rounded(a.cpuSeconds + b.cpuSeconds),
});

/**
 * Ranks a verdict; higher is worse. A violation takes precedence over an error, and an error over
 * an unknown verdict, as for the exit status. Errors are ranked by their code.
 */
const severity = ({ verdict, errorCode }: Pick<CampaignRow, 'verdict' | 'errorCode'>): number =>
  ['valid', 'unknown', 'usage', 'environment', 'harness', 'invalid'].indexOf(
    verdict === 'error' ? (errorCode ?? 'harness') : verdict,
  );

const confidenceOf = ({ runs, valid }: CampaignCounts): Pick<CellSummary, 'confidence'> =>
  runs > 0 && valid === runs ? { confidence: confidenceSentence(runs) } : {};

const cellSummary = (
  name: string,
  counts: CampaignCounts,
  groups: readonly FailureGroup[],
): CellSummary => ({
  name,
  ...counts,
  cpuSeconds: rounded(counts.cpuSeconds),
  ...confidenceOf(counts),
  groups: splitWarnings(groups).groups,
});

const rounded = (seconds: number): number => Math.round(seconds * 1000) / 1000;

/** `50 of 100 runs: 49 valid, 1 invalid`. */
function sentence(counts: CampaignCounts): string {
  const { planned, runs } = counts;
  const finished = runs === planned ? runs : `${runs} of ${planned}`;
  const each = (['valid', 'invalid', 'unknown', 'error'] as const)
    .filter((verdict) => counts[verdict] > 0)
    .map((verdict) => `${counts[verdict]} ${verdict}`);
  const counted = `${finished} ${planned === 1 ? 'run' : 'runs'}: ${each.join(', ') || 'none made'}`;
  const { confidence } = confidenceOf(counts);
  return confidence === undefined ? counted : `${counted}; ${confidence}`;
}
