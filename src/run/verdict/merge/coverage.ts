/** The check `sweep` over several clusters: whether every step has run in one of them. */
import { stepRemedy } from '../../../core/findings/sweep-account.ts';
import type { StepResult } from '../../../core/findings/sweep-table.ts';
import { unfinishedCheck } from '../../../core/findings/unfinished-check.ts';
import type { CheckResult } from '../../../core/findings/verdict.ts';
import type { Plan } from '../../../core/model/plan.ts';
import { sweepName } from '../../../core/model/sweep.ts';
import type { JudgedCluster } from '../../../store/clusters.ts';
import { sweepSettingsOf } from '../../plan/sweep-settings.ts';
import {
  missNotes,
  sweepCheckOf,
  triedSteps,
  whyUndecided,
  whyUnfinished,
  whyVacuous,
  withCoverage,
} from '../sweep-check.ts';
import type { Gap } from '../sweep-required.ts';
import { mergeSteps } from './steps.ts';
import { partCountOf, shardOf } from '../../../core/model/shard.ts';
import { gapsAmongShards, unfinishedShards } from '../../shards/completeness.ts';
import { otherShards, otherShardsNote } from '../../shards/shard-result.ts';
import { whyNoFreshCluster } from '../../clusters/next-cluster.ts';

export function mergedSweepCheck(
  plan: Plan,
  clusters: readonly JudgedCluster[],
  sweep: readonly StepResult[],
): CheckResult {
  const isShard = shardOf(plan) !== undefined;
  const verdicts = clusters.map(({ verdict }) => verdict);
  const allSteps = verdicts.flatMap((verdict) => verdict.sweep ?? []);
  const misses = new Set(missNotes(allSteps).map(({ summary }) => summary));
  const findings = verdicts
    .flatMap(({ checks }) => checks.find(({ checker }) => checker === sweepName)?.findings ?? [])
    .filter(({ type, summary }) => type !== unfinishedCheck && !misses.has(summary))
    .filter(({ type, title }) => type !== stepRemedy && title !== otherShards)
    .concat(isShard ? otherShardsNote(shardOf(plan)!) : []);
  const facts = verdicts.flatMap(({ sweepFacts }) => sweepFacts ?? []);
  const gap =
    whyShardsIncomplete(plan, clusters) ??
    whyUndecided(allSteps) ??
    chainsOf(clusters).map(whyChainUnfinished).find(Boolean) ??
    (isShard ? undefined : whyVacuous(plan, sweep, facts));
  return withCoverage(sweepCheckOf(findings), sweep, gap);
}

function whyShardsIncomplete(plan: Plan, clusters: readonly JudgedCluster[]): Gap | undefined {
  const shard = shardOf(plan);
  if (shard && partCountOf(plan, clusters[0]!.plan) === 1) return undefined;
  // The plan of a later cluster differs from that of its shard.
  const runs = chainsOf(clusters).flatMap((chain) =>
    chain.map(({ verdict }) => ({ plan: chain[0]!.plan, verdict })),
  );
  const gaps = shard ? unfinishedShards(runs, shard) : gapsAmongShards(runs);
  return gaps[0] && [gaps[0].reason, gaps.map(({ summary }) => summary).join('; ')];
}

/** A chain is a cluster and those that have replaced it. Each shard has one. */
function chainsOf(clusters: readonly JudgedCluster[]): JudgedCluster[][] {
  const chains: JudgedCluster[][] = [];
  for (const cluster of clusters) {
    const last = chains.at(-1);
    const { continued } = sweepSettingsOf(cluster.plan);
    if (last !== undefined && continued !== undefined) last.push(cluster);
    else chains.push([cluster]);
  }
  return chains;
}

function whyChainUnfinished(chain: readonly JudgedCluster[]): Gap | undefined {
  const verdicts = chain.map(({ verdict }) => verdict);
  const { sweepFacts, interrupted } = verdicts.at(-1)!;
  const gap = whyUnfinished(triedSteps(mergeSteps(verdicts)), sweepFacts, interrupted);
  const cause = sweepFacts?.handover && whyNoFreshCluster(chain);
  return gap && cause ? [gap[0], `${gap[1]}: ${cause}`] : gap;
}
