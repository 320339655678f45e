/** Prepares the merge of the clusters that have recorded crash images with their failed trials. */
import type { StepResult } from '../../../core/findings/sweep-table.ts';
import type { Finding } from '../../../core/findings/verdict.ts';
import type { JudgedCluster } from '../../../store/clusters.ts';
import { isBranch } from '../../plan/sweep-settings.ts';
import { awaitsBranch } from '../image-results.ts';

export function withJudgedBranches(clusters: readonly JudgedCluster[]): JudgedCluster[] {
  const judged = clusters.flatMap(({ plan, verdict }) => (isBranch(plan) && verdict.sweep) || []);
  const decide = (row: StepResult): StepResult => {
    const branch = row.why === awaitsBranch && judged.find(({ id }) => id === row.id);
    return branch ? { ...branch, states: row.states! } : row;
  };
  return clusters.map((cluster) => {
    const { plan, verdict } = cluster;
    if (isBranch(plan)) return withoutSharedNotes(cluster);
    return { plan, verdict: { ...verdict, sweep: (verdict.sweep ?? []).map(decide) } };
  });
}

/** A branch has only the beginning of its sweep, so it cannot tell what that has not covered. */
function withoutSharedNotes({ plan, verdict }: JudgedCluster): JudgedCluster {
  const isOwn = ({ kind, step }: Finding): boolean =>
    kind !== 'note' || step === verdict.sweep?.[0]?.id;
  const checks = verdict.checks.map((check) => ({
    ...check,
    findings: check.findings.filter(isOwn),
  }));
  const { sweepFacts: _facts, ...rest } = verdict;
  return { plan, verdict: { ...rest, checks, findings: verdict.findings.filter(isOwn) } };
}
