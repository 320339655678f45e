/** One result for each checker, from its results in several clusters. */
import { isUnmatchedNote } from '../../../../checkers/observed/unmatched-events.ts';
import { present } from '../../../core/data/present.ts';
import type { StepResult } from '../../../core/findings/sweep-table.ts';
import { unfinishedNote } from '../../../core/findings/unfinished-check.ts';
import {
  type CheckResult,
  combine,
  describeVerdict,
  isVacuous,
} from '../../../core/findings/verdict.ts';
import type { Plan } from '../../../core/model/plan.ts';
import { triesOf } from '../../../core/model/sweep-tries.ts';
import { sweepName } from '../../../core/model/sweep.ts';
import type { JudgedCluster } from '../../../store/clusters.ts';
import type { VerdictFile } from '../../../store/verdict-file.ts';
import { patternsChecker, patternsCheckUnder } from '../pattern-check.ts';
import { mergedSweepCheck } from './coverage.ts';
import { passedFaults } from './steps.ts';
import { hasCountedTry } from './tries.ts';

interface ClusterResult {
  readonly cluster: number;
  readonly run: VerdictFile;
  readonly check: CheckResult;
}

export function mergeChecks(
  plan: Plan,
  clusters: readonly JudgedCluster[],
  sweep: readonly StepResult[],
): CheckResult[] {
  const results = clusters
    .flatMap(({ verdict: run }, i) => run.checks.map((check) => ({ cluster: i + 1, run, check })))
    .filter(({ check }) => check.checker !== sweepName && check.checker !== patternsChecker);
  const merged = Array.from(Map.groupBy(results, keyOf).values(), (same) => mergeCheck(plan, same));
  const faults = clusters.flatMap(({ verdict }) => verdict.sweepFacts?.faults ?? []);
  const ofPatterns = patternsCheckUnder(plan, merged, faults);
  const ofSweep = mergedSweepCheck(plan, clusters, sweep, [...merged, ...ofPatterns]);
  return [...merged, ofSweep, ...ofPatterns];
}

/** A workload may use one checker twice, with different options. */
const keyOf = ({ run, check }: ClusterResult): string =>
  `${check.checker} ${run.checks.filter(({ checker }) => checker === check.checker).indexOf(check)}`;

/** The summary and the figures are those of the first cluster with the worst verdict. */
function mergeCheck(plan: Plan, results: readonly ClusterResult[]): CheckResult {
  const needed = results.filter(
    (each) => !isVacuous(each.check) || leavesStepsUnjudged(plan, each),
  );
  const applicable = results.filter(({ check }) => !check.notApplicable);
  const counted = [needed, applicable, results].find(({ length }) => length > 0)!;
  const worst = combine(counted.map(({ check }) => check.verdict));
  const deciding = counted.find(
    ({ check }) => describeVerdict(check.verdict) === describeVerdict(worst),
  )!;
  const { idleRoles = [], judged, ...base } = deciding.check;
  const idle = idleRoles.filter((role) =>
    counted.every(({ check }) => check.idleRoles?.includes(role)),
  );
  const judgedInAll = counted.reduce((sum, { check }) => sum + (check.judged ?? 0), 0);
  // An excused violation in one cluster must not pass what could not be judged in another.
  const unfinished = counted.flatMap((each) => {
    const { verdict } = each.check;
    const isHidden = verdict.verdict === 'unknown' && worst.verdict === 'invalid';
    return isHidden ? [unfinishedNote(verdict.reason, summaryOf(each))] : [];
  });
  // A line that one cluster has lacked may have come in another.
  const findings = results
    .flatMap(({ check }) => check.findings)
    .filter((finding) => isVacuous(deciding.check) || !isUnmatchedNote(finding));
  const isUnanimous = results.every(({ check }) => check.summary === base.summary);
  return {
    ...base,
    summary: isUnanimous ? base.summary : summaryOf(deciding),
    findings: [...findings, ...unfinished],
    ...present({ judged: judged === undefined ? undefined : judgedInAll }),
    ...(idle.length > 0 && { idleRoles: idle }),
  };
}

const summaryOf = ({ check, cluster }: ClusterResult): string =>
  `${check.summary} (cluster ${cluster})`;

const checkersOfLoad = new Set(['availability', 'actions', 'effects']);
/** These need something to happen once in a sweep, in any of its clusters. */
const checkersOfOccasions = new Set(['stats', 'detection', 'messages']);

/**
 * Whether a vacuous result counts although the checker has judged another cluster. That of an
 * invariant does not: a cluster may have had no step that leads to an election. But a queue that
 * was never drained may have lost its elements in any step, and a shard that hardly worked has
 * tested nothing. Only where a violation has ended a cluster do its audits stand in.
 */
function leavesStepsUnjudged(plan: Plan, { run, check }: ClusterResult): boolean {
  // Tries that have tested nothing do not count, and others are made in their place.
  if (triesOf(plan) !== undefined && !hasCountedTry(plan, run)) return false;
  const { checker, notApplicable, pattern } = check;
  const isInvariant = pattern !== undefined || plan.invariants?.includes(checker);
  if (notApplicable || isInvariant || checkersOfOccasions.has(checker)) return false;
  const isBroken = run.verdict === 'invalid';
  if (checkersOfLoad.has(checker)) return !isBroken;
  return passedFaults(run).some(({ audit }) => !isBroken || audit === undefined);
}
