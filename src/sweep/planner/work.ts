/**
 * Estimates the work of a sweep, in seconds for three etcd nodes on an idle host. It balances the
 * shards and drives the progress bar, so only the ratios matter.
 */
import type { Plan } from '../../core/model/plan.ts';
import { shardOf } from '../../core/model/shard.ts';
import type { SweepDepth } from '../../core/model/sweep.ts';
import { sweepWorkloads } from '../../run/plan/sweep-settings.ts';
import type { WorkEstimate } from '../../run/shards/division.ts';
import type { Step } from '../step.ts';
import { budgetOfOrigin, bundleOfOrigin, type PointOrigin } from '../steps/points/budgets.ts';
import { occasions } from '../steps/points/point-fault.ts';

/** `--depth all` has no budget. It takes about this many times as long as `reduced`. */
export const allDepthFactor = 20;
export const firstStartSeconds = { first: 6, reduced: 18, all: 18 * allDepthFactor };
export const imageTrialSeconds = 1;
/** Many actions change no file, and then have few points. A catch-up waits for snapshots. */
const secondsPerBudget: Partial<Record<string, number>> = { action: 0.6, 'catch-up': 1.5 };
const usualSeconds = { fault: 4, scenario: 6, furtherWorkload: 60 };

export const workOf = ({ name, bundle, occasion, seconds }: Step): WorkEstimate => ({
  bundle: bundle ?? (occasion ? bundleOfOrigin(occasion) : name.id),
  seconds: seconds ?? usualSeconds[name.isScenario ? 'scenario' : 'fault'],
});

/** What may lead to points in a sweep of these steps. */
export const originsIn = (steps: readonly Step[]): PointOrigin[] => [
  'load',
  ...occasions,
  ...steps.flatMap(({ source }) => source ?? []),
];

export function workOfPoints(origin: PointOrigin, depth: SweepDepth): WorkEstimate {
  const budget =
    depth === 'all'
      ? allDepthFactor * budgetOfOrigin(origin, 'reduced')
      : budgetOfOrigin(origin, depth);
  const kind = typeof origin === 'string' ? origin : origin.fault;
  return { bundle: bundleOfOrigin(origin), seconds: budget * (secondsPerBudget[kind] ?? 1) };
}

/** The first rounds of other workloads, which follow the sweep. */
export function furtherWorkloadSeconds(plan: Plan): number {
  const count = plan.options[sweepWorkloads]?.split(',').filter(Boolean).length ?? 0;
  return (count * usualSeconds.furtherWorkload) / (shardOf(plan)?.of ?? 1);
}
