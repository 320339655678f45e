/**
 * The mode of `--nemesis sweep` for a cluster: a list of steps under one unbroken load (ADR 35). It
 * has the phases and checkers of a random run, and is judged like any sweep.
 */
import { sweepJudging, sweepPlanning } from '../../run/sweeps/common-mode.ts';
import { withFirstStarts } from '../steps/first-start/after-sweep.ts';
import { clusterSweepLoadOf } from './load.ts';
import { clusterNemeses } from './nemeses.ts';
import { listClusterSteps } from '../planner/listing.ts';
import { validateClusterSteps } from '../planner/plan-steps.ts';
import { testUnderFaults } from '../../run/phases/under-faults.ts';
import { validateSweep } from '../../run/plan/sweep-settings.ts';
import { validateShard } from '../../run/shards/refusals.ts';
import type { Mode } from '../../run/modes/mode.ts';
import { randomMode } from '../../run/modes/random.ts';

/** Enough for requests to be batched, and for readers and writers at each of up to six nodes. */
const clientsMin = 12;

export const clusterSweepMode: Mode = {
  planning: {
    ...sweepPlanning,
    validate(plan, resolved) {
      validateSweep(plan);
      validateShard(plan, resolved);
      validateClusterSteps(plan, resolved);
    },
    checks: (plan, resolved) => randomMode.planning.checks(plan, resolved),
    catalogue: clusterNemeses,
    listSteps: listClusterSteps,
  },
  running: {
    controlsCluster: false,
    clientSettings: ({ plan, resolved }) => ({
      concurrency: resolved.sweep!.concurrency ?? Math.max(clientsMin, plan.concurrency),
      operationTimeoutMs: plan.operationTimeoutMs,
      keepsHistory: false,
    }),
    test: (run) => testUnderFaults(run, clusterSweepLoadOf),
    withFurtherClusters: withFirstStarts,
  },
  judging: sweepJudging,
  replayCommand: (settings) => randomMode.replayCommand(settings),
};
