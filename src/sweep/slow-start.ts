/** Healing a crash waits for its nodes, so a slow start may be over before a recovery is timed. */
import { nsPerMs } from '../core/time.ts';
import type { ActiveRun } from '../run/phases/active-run.ts';
import type { StepRecovery } from './timings.ts';

/** The recovery, or the slowest restart after `sinceNs` if that alone exceeded the bound. */
export function withSlowStart(
  recovery: StepRecovery,
  { cluster, plan }: ActiveRun,
  sinceNs: number,
): StepRecovery {
  const slow = (cluster.nodes.restarts?.() ?? [])
    .filter(({ launchedNs }) => launchedNs >= sinceNs)
    .map(({ node, launchedNs, readyNs = launchedNs }) => ({
      node,
      seconds: Math.round((readyNs - launchedNs) / nsPerMs) / 1000,
    }))
    .filter(({ seconds }) => seconds > plan.recoveryBoundSeconds);
  if (slow.length === 0) return recovery;
  return {
    seconds: Math.max(recovery.seconds, ...slow.map(({ seconds }) => seconds)),
    nodes: [...new Set(slow.map(({ node }) => node))],
  };
}
